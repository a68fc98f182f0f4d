package io.murmur.shard;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.group.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.storage.rows.RowFiles;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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

    private final ShardThread thread;
    private final Peers peers;
    private final ShardFiles files;
    private final Consumer<Consumer<Audits>> auditor;
    private final Runnable replaceFiles;
    private boolean isBusy;
    private int pauseMillis = PAUSE_MILLIS;
    private long againNanos;
    private String told = "";

    /// @param auditor runs an audit
    DamageRepair(
            ShardThread thread,
            Peers peers,
            ShardFiles files,
            Consumer<Consumer<Audits>> auditor,
            Runnable replaceFiles) {
        this.thread = thread;
        this.peers = peers;
        this.files = files;
        this.auditor = auditor;
        this.replaceFiles = replaceFiles;
        this.againNanos = thread.now().nanos();
    }

    private SortedMap<GroupId, List<NodeId>> hosted() {
        SortedMap<GroupId, List<NodeId>> hosted = new TreeMap<>();
        peers.groups().forEach(group -> hosted.put(group, peers.votersOf(group)));
        hosted.values().removeIf(members -> !members.contains(peers.self()));
        return hosted;
    }

    /// Whether the groups have so many replicas that the others can be a majority.
    boolean isPossible() {
        return hosted().values().stream().allMatch(members -> hasMajority(members, _ -> true));
    }

    private boolean hasMajority(Collection<NodeId> members, Predicate<NodeId> counts) {
        return members.stream()
                        .filter(node -> !node.equals(peers.self()) && counts.test(node))
                        .count()
                >= Quorums.majorityOf(members.size());
    }

    /// Tries again, if that is due.
    void tick() {
        if (!isBusy && thread.now().hasReached(againNanos)) {
            String obstacle = obstacle();
            if (obstacle == null) {
                isBusy = true;
                // Reading all rows takes long, so the replicas are asked once more whether they are still there.
                compare(true, () -> compare(false, replaceFiles));
            } else {
                postpone(obstacle, PAUSE_MILLIS);
            }
        }
    }

    private @Nullable String obstacle() {
        if (!isPossible()) {
            return "that needs three replicas. Restore a backup";
        }
        if (files.disk().hasSetAside()) {
            return RowFiles.asideOf(files.disk().path())
                    + " is left from earlier damage. Replace the disk, or move that folder away";
        }
        if (!files.hasRoomForCopy()) {
            return "the disk has no room for a second copy. Make room";
        }
        boolean areThere = hosted().values().stream().allMatch(members -> hasMajority(members, peers::isReachable));
        return areThere ? null : "too few other replicas take part. Bring them back";
    }

    private void compare(boolean reads, Runnable then) {
        CompletableFuture<List<ComparedReplicas>> done = new CompletableFuture<>();
        auditor.accept(audits -> audits.compare(List.copyOf(hosted().keySet()), reads, 0, Integer.MAX_VALUE, done));
        var _ = done.whenComplete((found, refused) -> thread.runLater(() -> {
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
        againNanos = thread.now().nanosAfterMillis(millis);
        if (!obstacle.equals(told)) {
            told = obstacle;
            LOG.error("The corrupt rows of {} namespaces are not fetched anew: {}", files.protocolWords(), obstacle);
        }
    }

    /// Why the last attempt was given up; empty if none was.
    String obstacleTold() {
        return told;
    }
}
