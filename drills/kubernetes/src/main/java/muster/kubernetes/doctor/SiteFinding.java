package muster.kubernetes.doctor;

import com.google.errorprone.annotations.CompileTimeConstant;
import muster.engine.command.Suggestion;
import muster.kubernetes.status.SiteSnapshot;

/**
 * The result of one check.
 *
 * @param area what the check belongs to: {@code API}, {@code look}, {@code drill}, {@code pods}, a node's name,
 *     {@code etcd}
 * @param name the name of the check
 * @param met true if the requirement is met
 * @param found what was found, or why the check was not possible
 * @param remedy the command or action that fixes the problem; empty if there is none. A met requirement has one if it will not stay met
 */
public record SiteFinding(String area, String name, boolean met, String found, String remedy) {

    static SiteFinding good(String area, String name, String found) {
        return new SiteFinding(area, name, true, found, "");
    }

    static SiteFinding bad(String area, String name, String found, @CompileTimeConstant String remedy) {
        return bad(area, name, found, Suggestion.of(remedy));
    }

    static SiteFinding bad(String area, String name, String found, Suggestion remedy) {
        return new SiteFinding(area, name, false, found, remedy.text());
    }

    /**
     * Returns the finding for a node or host that cannot be accessed.
     *
     * @param why the reason; may contain {@link SiteSnapshot#NEXT} and a suggested command
     * @param otherwise the suggestion if the reason contains none
     */
    static SiteFinding unreachable(String node, String why, Suggestion otherwise) {
        int next = why.indexOf(SiteSnapshot.NEXT);
        return next < 0
                ? bad(node, "access", why, otherwise)
                : new SiteFinding(
                        node,
                        "access",
                        false,
                        why.substring(0, next),
                        why.substring(next + SiteSnapshot.NEXT.length()));
    }
}
