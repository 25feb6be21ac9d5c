/** Runs one of Muster's commands from a systemd timer, cron or a CronJob, and posts its result. */
@NullMarked
package muster.cli.schedule;

import org.jspecify.annotations.NullMarked;
