package muster.postgres.status;

import java.util.Optional;
import muster.engine.command.Advice;
import muster.engine.storage.ByteSize;
import muster.postgres.status.PostgresFinding.Kind;

/**
 * Finds replication slots that cannot serve their standby, or that fill the disk.
 *
 * @param cluster the servers
 * @param commands the commands to suggest
 * @param findings receives the problems
 */
record SlotDiagnosis(ClusterView cluster, OperatorCommands commands, FindingList findings) {

    /** Less than this is the usual lag of a busy consumer. */
    private static final long FAR_BYTES = 256L << 20;

    /** Returns the WAL in bytes by which a connected receiver may be behind a server without a warning. */
    static long far(ServerReply sender) {
        return Math.min(FAR_BYTES, sender.requireFacts().limits().archive().usualBytes());
    }

    void check() {
        for (ServerReply server : cluster.machines()) {
            if (server.answers()) {
                server.requireFacts().slots().forEach(slot -> check(server, slot));
            }
        }
        cluster.standbys().forEach(this::missing);
    }

    private void check(ServerReply server, ServerFacts.Slot slot) {
        if (slot.lost()) {
            lost(server, slot);
        } else if (slot.active() && "unreserved".equals(slot.walStatus())) {
            findings.add(
                    Kind.WAL_RETAINED,
                    "the slot %s at %s is in use, but needs %s of WAL: more than max_slot_wal_keep_size, so the next checkpoint invalidates it"
                            .formatted(slot.name(), server.name(), ByteSize.describe(slot.retained())),
                    commands.managerOverview()
                            .orElseGet(() -> new ServerSteps(commands, server)
                                    .sql(
                                            AdminSql.set(
                                                    "max_slot_wal_keep_size",
                                                    Long.toString(2 * Math.ceilDiv(slot.retained(), 1L << 20))),
                                            AdminSql.RELOAD)));
        } else if (slot.active() && slot.excessive() && slot.retained() > far(server)) {
            findings.add(
                    Kind.FAR_BEHIND,
                    "%s; its consumer is connected, but far behind, and %s"
                            .formatted(keeps(server, slot), growth(slot)),
                    new ServerSteps(commands, server).showReceivers());
        } else if (!slot.active() && slot.excessive()) {
            retained(server, slot);
        }
    }

    private static String keeps(ServerReply server, ServerFacts.Slot slot) {
        return "%s keeps %s of WAL for the slot %s"
                .formatted(server.name(), ByteSize.describe(slot.retained()), slot.name());
    }

    private static String growth(ServerFacts.Slot slot) {
        return slot.bounded()
                ? "this can grow until max_slot_wal_keep_size invalidates the slot"
                : "this can grow until the disk is full";
    }

    /** Returns the queried server that names the slot as its own. */
    private Optional<ServerReply> owner(ServerReply server, ServerFacts.Slot slot) {
        return cluster.replies().stream()
                .filter(other -> other.answers() && !other.equals(server))
                .filter(other -> slot.logical()
                        ? other.primary()
                                && other.requireFacts().subscriptions().contains(slot.name())
                        : slot.name().equals(other.requireFacts().replay().slotWanted()))
                .findFirst();
    }

    /** Returns a queried server that may name the slot as its own, but cannot be asked. */
    private Optional<ServerReply> possibleOwner(ServerFacts.Slot slot) {
        return cluster.servers().stream()
                .filter(other -> !slot.logical()
                        && !other.answers()
                        && cluster.link(other).isEmpty())
                .findFirst();
    }

    private void lost(ServerReply server, ServerFacts.Slot slot) {
        String message = "the slot %s at %s has lost its WAL".formatted(slot.name(), server.name());
        ServerSteps steps = new ServerSteps(commands, server);
        Optional<ServerReply> owner = owner(server, slot);
        if (slot.logical()) {
            findings.add(
                    Kind.SLOT,
                    "%s: %s can never resume, and must copy all tables again"
                            .formatted(
                                    message,
                                    owner.map(other -> "the subscription at " + other.name())
                                            .orElse("its consumer")),
                    owner.isPresent() ? Advice.of(new ServerSteps(commands, owner.get()).log()) : steps.dropSlot(slot));
        } else if (owner.isPresent() && cluster.removedBefore(owner.get()).isPresent()) {
            // The standby's own finding has the step.
            findings.add(
                    Kind.SLOT,
                    "%s; keep it, because %s asks for it"
                            .formatted(message, owner.get().name()));
        } else if (owner.isPresent()) {
            findings.add(
                    Kind.SLOT,
                    "%s, and %s still asks for it"
                            .formatted(message, owner.get().name()),
                    Advice.proven(steps.renewSlot(slot.name()), "it protects nothing any more, so replace it"));
        } else if (possibleOwner(slot).isPresent()) {
            findings.add(
                    Kind.SLOT,
                    "%s; keep it until %s answers, whose slot it may be"
                            .formatted(message, possibleOwner(slot).get().name()));
        } else {
            findings.add(Kind.SLOT, message + "; no queried server asks for it", steps.dropSlot(slot));
        }
    }

    private void retained(ServerReply server, ServerFacts.Slot slot) {
        String message = "%s, which is not in use; %s".formatted(keeps(server, slot), growth(slot));
        Optional<ServerReply> owner = owner(server, slot);
        // The consumer needs this WAL when it streams again. Its own finding has the step.
        if (owner.isPresent()) {
            findings.add(
                    Kind.WAL_RETAINED,
                    "%s. Keep it: %s needs it to catch up"
                            .formatted(message, owner.get().name()));
        } else if (possibleOwner(slot).isPresent()) {
            findings.add(
                    Kind.WAL_RETAINED,
                    "%s. Keep it: %s may need it to catch up"
                            .formatted(message, possibleOwner(slot).get().name()));
        } else {
            findings.add(
                    Kind.WAL_RETAINED,
                    "%s. %s"
                            .formatted(
                                    message,
                                    slot.logical()
                                            ? "Its subscriber or decoder may be failing, stopped, or gone"
                                            : "No queried server asks for it"),
                    new ServerSteps(commands, server).dropSlot(slot));
        }
    }

    private void missing(ServerReply standby) {
        String wanted = standby.requireFacts().replay().slotWanted();
        Optional<ServerReply> sender = cluster.sender(standby).filter(ServerReply::answers);
        // A standby that must be rebuilt gets its slot then. Until then, the slot would only retain WAL.
        if (sender.isEmpty()
                || !lacks(sender.get(), wanted)
                || cluster.removedBefore(standby).isPresent()) {
            return;
        }
        findings.add(
                PostgresFinding.Kind.SLOT,
                "%s asks %s for the slot %s, and there is none"
                        .formatted(standby.name(), sender.get().name(), wanted),
                new ServerSteps(commands, sender.get()).sql(AdminSql.createSlot(wanted)));
    }

    /** True if a standby asks a server for a slot that does not exist. */
    static boolean lacks(ServerReply sender, String wanted) {
        return !wanted.isEmpty()
                && sender.requireFacts().slots().stream()
                        .noneMatch(slot -> slot.name().equals(wanted));
    }
}
