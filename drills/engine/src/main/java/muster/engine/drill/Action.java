package muster.engine.drill;

import com.fasterxml.jackson.annotation.JsonTypeName;

/** An operator's action, as written in a drill file, without its target. */
public sealed interface Action {

    /** Its name in a drill file. */
    String id();

    /** Promotes a standby to primary. */
    @JsonTypeName("promote")
    record Promote() implements Action {
        @Override
        public String id() {
            return "promote";
        }
    }

    /** Turns a former primary into a standby of the current one. */
    @JsonTypeName("rejoin")
    record Rejoin() implements Action {
        @Override
        public String id() {
            return "rejoin";
        }
    }

    /** Replaces a standby's data with a new copy from its primary. */
    @JsonTypeName("rebuild")
    record Rebuild() implements Action {
        @Override
        public String id() {
            return "rebuild";
        }
    }

    /** Removes a member without data from its cluster and adds it again as a learner. */
    @JsonTypeName("replace")
    record Replace() implements Action {
        @Override
        public String id() {
            return "replace";
        }
    }

    /** Cancels the commits that wait for a synchronous standby. */
    @JsonTypeName("cancel-waiting")
    record CancelWaiting() implements Action {
        @Override
        public String id() {
            return "cancel-waiting";
        }
    }

    /** Saves a snapshot of all data. */
    @JsonTypeName("snapshot")
    record Snapshot() implements Action {
        @Override
        public String id() {
            return "snapshot";
        }
    }

    /** Rebuilds a cluster that has lost quorum from its surviving members. */
    @JsonTypeName("recover")
    record Recover() implements Action {
        @Override
        public String id() {
            return "recover";
        }
    }

    /** Creates the restore point to which a restore can go back. */
    @JsonTypeName("mark")
    record Mark() implements Action {
        @Override
        public String id() {
            return "mark";
        }
    }

    /** Deletes every write of the run, as a mistaken statement would. */
    @JsonTypeName("delete-rows")
    record DeleteRows() implements Action {
        @Override
        public String id() {
            return "delete-rows";
        }
    }

    /** Restores a cluster from a snapshot, and replays its archived log if it has one: to the end, or to the mark. */
    @JsonTypeName("restore")
    record Restore(boolean toMark) implements Action {
        @Override
        public String id() {
            return "restore";
        }
    }
}
