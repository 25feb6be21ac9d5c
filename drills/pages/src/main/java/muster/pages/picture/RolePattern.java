package muster.pages.picture;

import java.util.Arrays;
import muster.engine.member.Terminology;

/** A member's role, and how it is drawn. Each role has its own pattern, so that roles can be distinguished without color. */
public enum RolePattern {
    LEADER("leader", "leader", ""),
    FOLLOWER("follower", "follower", ""),
    LEARNER("learner", "learner", "M1 5.5h5"),
    NO_LEADER("no-leader", "no leader", "M-1 7l8-8M-1 1l2-2M5 7l2-2"),
    DEAD("dead", "dead", "M-1 -1l8 8M-1 7l8-8"),
    SILENT("silent", "silent", "M3 3h.01"),
    INVALID("garbled", "invalid answer", "M3 -1v8"),
    ANSWERS("answers", "answers", ""),
    PARTLY("partly", "some calls fail", "M-1 7l8-8M-1 1l2-2M5 7l2-2"),
    FAILS("fails", "down", "M-1 -1l8 8M-1 7l8-8");

    private final String state;
    private final String label;
    private final String pattern;

    RolePattern(String state, String label, String pattern) {
        this.state = state;
        this.label = label;
        this.pattern = pattern;
    }

    /** Returns the role for a lane's state. */
    public static RolePattern of(String state) {
        return Arrays.stream(values())
                .filter(part -> part.state.equals(state))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown role: " + state));
    }

    /** Returns the role's name for any store. */
    public String label() {
        return label;
    }

    String css() {
        return state;
    }

    /** Returns the role's name in the store's terminology. */
    String label(Terminology terms) {
        return switch (this) {
            case LEADER -> terms.leader();
            case FOLLOWER -> terms.follower();
            case NO_LEADER -> terms.alone();
            case LEARNER, DEAD, SILENT, INVALID, ANSWERS, PARTLY, FAILS -> label;
        };
    }

    /** Defines the pattern, which must be done once for each picture. */
    void define(Svg svg, String picture) {
        if (pattern.isEmpty()) {
            return;
        }
        svg.open("pattern", "id", picture + "-" + state, "width", "6", "height", "6", "patternUnits", "userSpaceOnUse");
        svg.leaf("path", "d", pattern, "class", "hatch " + state);
        svg.close();
    }

    void draw(Svg svg, String picture, Box box) {
        svg.rectangle(box.x(), box.y(), box.width(), box.height(), "class", "bar " + state);
        if (!pattern.isEmpty()) {
            svg.rectangle(box.x(), box.y(), box.width(), box.height(), "fill", "url(#%s-%s)".formatted(picture, state));
        }
    }
}
