/** Text that reaches a shell or a terminal: the commands that Muster runs on nodes, those that it suggests to users, and foreign text. */
@NullMarked
package muster.engine.command;

import org.jspecify.annotations.NullMarked;
