/** A record of the objects of a Kubernetes cluster that decide where pods run and how they are reached. */
@NullMarked
package muster.applications.cluster;

import org.jspecify.annotations.NullMarked;
