package muster.engine.cluster;

import java.util.function.Function;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;

/**
 * The commands that inspect retained data: the copies that a node saved of a member's data before that data was removed. Every command runs
 * on the member's node, is idempotent, and exits with 0 on success.
 *
 * @param server the address of the server that {@code serve} starts on a copy
 * @param kept takes a UTC time such as {@code 20261121T064905Z}; prints the path of each copy saved since then, one per line, oldest first
 * @param serve takes the path of a copy; starts a read-only server on it that replicates from no other. First stops a server that already
 *     runs there
 * @param end stops that server
 */
public record RetainedData(
        Member server, Function<String, ShellCommand> kept, Function<String, ShellCommand> serve, ShellCommand end) {}
