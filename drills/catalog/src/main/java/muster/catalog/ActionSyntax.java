package muster.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.catalog.shape.Choice;
import muster.catalog.shape.ChoiceWord;
import muster.engine.drill.Action;

/** Defines the actions that a drill can contain. */
final class ActionSyntax {

    /** The name of an action. */
    static final Choice<Action> SHAPE = new Choice<>(
            "action",
            List.of(
                    new ChoiceWord.Bare<>("promote", "A standby becomes primary.", new Action.Promote()),
                    new ChoiceWord.Bare<>(
                            "rejoin", "A former primary becomes a standby of the present one.", new Action.Rejoin()),
                    new ChoiceWord.Bare<>(
                            "rebuild", "A standby's data is copied again from its primary.", new Action.Rebuild()),
                    new ChoiceWord.Bare<>(
                            "replace",
                            "A member whose data is gone leaves, comes again as a learner, and is promoted.",
                            new Action.Replace()),
                    new ChoiceWord.Bare<>(
                            "cancel-waiting",
                            "Cancels the wait of commits for a synchronous standby. Their clients get a success with a warning.",
                            new Action.CancelWaiting()),
                    new ChoiceWord.Bare<>(
                            "snapshot", "A snapshot of etcd is saved. A K3s cluster only.", new Action.Snapshot()),
                    new ChoiceWord.Bare<>(
                            "recover",
                            "etcd is rebuilt from a surviving member after a permanent quorum loss. A K3s cluster only.",
                            new Action.Recover()),
                    new ChoiceWord.Bare<>(
                            "restore",
                            "etcd is rebuilt from the snapshot that the drill saved on the member. A K3s cluster"
                                    + " only.",
                            new Action.Restore())),
            Map.of(),
            Optional.empty());

    private ActionSyntax() {}
}
