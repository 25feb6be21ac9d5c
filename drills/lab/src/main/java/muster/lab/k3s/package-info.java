/**
 * Runs a K3s cluster on this machine: one or three real servers, each in a machine container. All of them end with
 * the lab's init process. Only this package uses debootstrap and systemd-nspawn. It starts and stops the cluster
 * and provides the access to it, but does not implement it as a site.
 */
@NullMarked
package muster.lab.k3s;

import org.jspecify.annotations.NullMarked;
