package muster.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.drill.Action;
import muster.engine.shape.Choice;
import muster.engine.shape.Keyword;

/** Defines the actions that a drill can contain. */
final class ActionSyntax {

    /** The name of an action. */
    static final Choice<Action> SHAPE = new Choice<>(
            "action",
            List.of(
                    new Keyword.WithoutValue<>("promote", "A standby becomes primary.", new Action.Promote()),
                    new Keyword.WithoutValue<>(
                            "rejoin", "A former primary becomes a standby of the present one.", new Action.Rejoin()),
                    new Keyword.WithoutValue<>(
                            "rebuild", "A standby's data is copied again from its primary.", new Action.Rebuild()),
                    new Keyword.WithoutValue<>(
                            "replace",
                            "Removes a member that lost its data, adds it as a learner, and promotes it.",
                            new Action.Replace()),
                    new Keyword.WithoutValue<>(
                            "cancel-waiting",
                            "Cancels the wait of commits for a synchronous standby. Their clients get a success with a warning.",
                            new Action.CancelWaiting()),
                    new Keyword.WithoutValue<>(
                            "snapshot",
                            "Saves a snapshot of K3s's etcd, or a base backup within the fault archive.",
                            new Action.Snapshot()),
                    new Keyword.WithoutValue<>(
                            "recover",
                            "etcd is rebuilt from a surviving member after a permanent quorum loss. K3s only.",
                            new Action.Recover()),
                    new Keyword.WithoutValue<>(
                            "restore",
                            "The cluster is rebuilt from the snapshot that the drill saved on the member, and from its archive.",
                            new Action.Restore(false)),
                    new Keyword.WithoutValue<>("mark", "Creates a restore point. Lab only.", new Action.Mark()),
                    new Keyword.WithoutValue<>(
                            "delete-rows",
                            "Deletes every write of the run by mistake. Lab only.",
                            new Action.DeleteRows())),
            Map.of(),
            Optional.empty());

    private ActionSyntax() {}
}
