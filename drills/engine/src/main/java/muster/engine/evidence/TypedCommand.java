package muster.engine.evidence;

import java.time.Instant;
import muster.engine.command.ForeignText;
import muster.engine.json.FormatVersion;

/**
 * A command that somebody typed in a shell of Muster's.
 *
 * @param at when it was typed
 * @param member the member on whose node the shell ran; on a site, the node or the pod
 * @param text the command on one line, without passwords
 */
@FormatVersion(1)
public record TypedCommand(Instant at, String member, String text) {

    /** Joins the lines of the command and removes passwords from it. */
    public TypedCommand {
        text = Passwords.hide(ForeignText.line(text));
    }
}
