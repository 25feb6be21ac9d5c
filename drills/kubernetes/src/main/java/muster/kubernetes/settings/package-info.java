/**
 * Reads the effective settings of a K3s server from its systemd unit, its configuration files and its environment.
 * No other package interprets these sources.
 */
@NullMarked
package muster.kubernetes.settings;

import org.jspecify.annotations.NullMarked;
