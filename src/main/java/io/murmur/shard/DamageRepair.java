package io.murmur.shard;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.storage.rows.RowFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides when a node with corrupt rows may set its groups aside and fetch them anew. For the thread of the
/// shard; lives from the first damage until then.
///
/// The node forgets its votes and entries with that. So each group needs a majority without it, whose replicas
/// have just read all their rows and agree. A node that knows of damage calls its rows unreadable before it asks the
/// others, so two damaged nodes never count on each other.
final class DamageRepair {

    private static final Logger LOG = LoggerFactory.getLogger(DamageRepair.class);
    private static final int PAUSE_MILLIS = 500;
    private static final int PAUSE_MILLIS_MAX = 600_000;

    private final Shard shard;
    private final NodeId self;

    private final Path folder;
    private final BooleanSupplier hasRoom;
    private boolean isBusy;
    private int pauseMillis = PAUSE_MILLIS;
    private long againNanos;
    private String told = "";

    /// @param hasRoom whether the disk has room for a second copy of the rows
    DamageRepair(Shard shard, ShardSupplies supplies, Path folder, BooleanSupplier hasRoom) {
        this.shard = shard;
        this.self = supplies.self();

        this.folder = folder;
        this.hasRoom = hasRoom;
        this.againNanos = shard.now().nanos();
    }

    private SortedMap<Integer, List<NodeId>> hosted() {
        SortedMap<Integer, List<NodeId>> hosted = new TreeMap<>(shard.members);
        hosted.values().removeIf(members -> !members.contains(self));
        return hosted;
    }

    /// Whether the groups have so many replicas that the others can be a majority.
    boolean isPossible() {
        return hosted().values().stream().allMatch(members -> hasMajority(members, _ -> true));
    }

    private boolean hasMajority(Collection<NodeId> members, Predicate<NodeId> counts) {
        return members.stream()
                        .filter(node -> !node.equals(self) && counts.test(node))
                        .count()
                >= Quorums.majorityOf(members.size());
    }

    /// Tries again, if that is due.
    void tick() {
        if (!isBusy && shard.now().hasReached(againNanos)) {
            String obstacle = obstacle();
            if (obstacle == null) {
                isBusy = true;
                // Reading all rows takes long, so the replicas are asked once more whether they are still there.
                compare(true, () -> compare(false, shard::replaceFiles));
            } else {
                postpone(obstacle, PAUSE_MILLIS);
            }
        }
    }

    private @Nullable String obstacle() {
        if (!isPossible()) {
            return "that needs three replicas. Restore a backup";
        }
        if (Files.exists(RowFiles.asideOf(folder))) {
            return RowFiles.asideOf(folder)
                    + " is left from earlier damage. Replace the disk, or move that folder away";
        }
        if (!hasRoom.getAsBoolean()) {
            return "the disk has no room for a second copy. Make room";
        }
        boolean areThere = hosted().values().stream().allMatch(members -> hasMajority(members, shard::isReachable));
        return areThere ? null : "too few other replicas take part. Bring them back";
    }

    private void compare(boolean reads, Runnable then) {
        CompletableFuture<List<ComparedReplicas>> done = new CompletableFuture<>();
        shard.audit(audits -> audits.compare(List.copyOf(hosted().keySet()), reads, 0, Integer.MAX_VALUE, done));
        var _ = done.whenComplete((found, refused) -> shard.runLater(() -> {
            if (refused == null && found.stream().allMatch(this::isWholeElsewhere)) {
                then.run();
            } else {
                postpone("too few other replicas are known to be whole. bin/murmur verify names them", pauseMillis);
                pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
            }
        }));
    }

    private boolean isWholeElsewhere(ComparedReplicas found) {
        return found.isFinished()
                && found.differing().isEmpty()
                && hasMajority(
                        found.replicas().keySet(), node -> found.stateOf(node) == ComparedReplicas.State.COMPARED);
    }

    private void postpone(String obstacle, int millis) {
        isBusy = false;
        againNanos = shard.now().nanosAfterMillis(millis);
        if (!obstacle.equals(told)) {
            told = obstacle;
            LOG.error("The corrupt rows of raft namespaces are not fetched anew: {}", obstacle);
        }
    }

    /// Why the last attempt was given up; empty if none was.
    String obstacleTold() {
        return told;
    }
}
