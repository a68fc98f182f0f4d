package io.murmur.shard.health;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.shard.hosting.Audits;
import io.murmur.shard.hosting.Peers;
import io.murmur.shard.hosting.ShardFiles;
import io.murmur.shard.hosting.ShardThread;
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

/// Decides when a node with corrupt rows may discard its replicas and fetch them again from the other nodes. An
/// instance exists from the first corrupt row until the files are replaced. Used only on the shard's thread.
///
/// Discarding the replicas also discards this node's votes and log entries. So every group needs a majority without
/// this node, and the replicas of that majority must just have read all their rows and found them equal.
///
/// A node that knows of corrupt rows reports its replicas as unreadable before it asks the other nodes. Two damaged
/// nodes therefore never rely on each other.
public final class DamageRepair {

    private static final Logger LOG = LoggerFactory.getLogger(DamageRepair.class);
    private static final int PAUSE_MILLIS = 500;
    private static final int PAUSE_MILLIS_MAX = 600_000;

    private final ShardThread thread;
    private final Peers peers;
    private final ShardFiles files;
    private final Consumer<Consumer<Audits>> auditor;
    private final Runnable replaceFiles;
    private boolean isComparing;
    private int pauseMillis = PAUSE_MILLIS;
    private long retryNanos;
    private String loggedObstacle = "";

    /// Creates the repair, which makes its first attempt at the next tick.
    ///
    /// @param auditor starts an audit on the shard
    public DamageRepair(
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
        this.retryNanos = thread.now().nanos();
    }

    private SortedMap<GroupId, List<NodeId>> votersByHostedGroup() {
        SortedMap<GroupId, List<NodeId>> votersByHostedGroup = new TreeMap<>();
        peers.groups().forEach(group -> votersByHostedGroup.put(group, peers.votersOf(group)));
        votersByHostedGroup.values().removeIf(members -> !members.contains(peers.self()));
        return votersByHostedGroup;
    }

    /// Returns whether every group has enough replicas to form a majority without this node.
    public boolean isPossible() {
        return votersByHostedGroup().values().stream().allMatch(members -> hasMajority(members, _ -> true));
    }

    private boolean hasMajority(Collection<NodeId> members, Predicate<NodeId> isUsable) {
        return members.stream()
                        .filter(node -> !node.equals(peers.self()) && isUsable.test(node))
                        .count()
                >= Quorums.majorityOf(members.size());
    }

    /// Starts another attempt if one is due.
    void tick() {
        if (!isComparing && thread.now().hasReached(retryNanos)) {
            String obstacle = obstacle();
            if (obstacle == null) {
                isComparing = true;
                // First compare all rows (`true`). That takes a long time, so a second comparison of only the log
                // positions (`false`) checks that the replicas are still available.
                compareReplicas(true, () -> compareReplicas(false, replaceFiles));
            } else {
                postpone(obstacle, PAUSE_MILLIS);
            }
        }
    }

    private @Nullable String obstacle() {
        if (!isPossible()) {
            return "the repair needs at least three replicas. Restore a backup";
        }
        if (files.disk().hasSetAside()) {
            return RowFiles.setAsidePath(files.disk().path())
                    + " is left from earlier damage. Replace the disk, or move that directory away";
        }
        if (!files.hasSpaceForCopy()) {
            return "the disk has no space for a second copy of the rows. Free disk space";
        }
        boolean hasMajorities =
                votersByHostedGroup().values().stream().allMatch(members -> hasMajority(members, peers::isReachable));
        return hasMajorities ? null : "too few other replicas are available. Start or reconnect their nodes";
    }

    private void compareReplicas(boolean comparesRows, Runnable onIntact) {
        CompletableFuture<List<ComparedReplicas>> future = new CompletableFuture<>();
        auditor.accept(
                // The comparison has no ticket (0) and no time limit.
                audits -> audits.compare(
                        List.copyOf(votersByHostedGroup().keySet()), comparesRows, 0, Integer.MAX_VALUE, future));
        var _ = future.whenComplete((result, failure) -> thread.runLater(() -> {
            if (failure == null && result.stream().allMatch(this::isIntactElsewhere)) {
                onIntact.run();
            } else {
                postpone("too few other replicas are known to be intact. Run bin/murmur verify", pauseMillis);
                pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
            }
        }));
    }

    private boolean isIntactElsewhere(ComparedReplicas result) {
        return result.isFinished()
                && result.differing().isEmpty()
                && hasMajority(
                        result.replicas().keySet(), node -> result.stateOf(node) == ComparedReplicas.State.COMPARED);
    }

    private void postpone(String obstacle, int millis) {
        isComparing = false;
        retryNanos = thread.now().nanosAfterMillis(millis);
        if (!obstacle.equals(loggedObstacle)) {
            loggedObstacle = obstacle;
            LOG.error("The corrupt rows of {} namespaces cannot be repaired yet: {}", files.protocolNames(), obstacle);
        }
    }

    /// Returns the reason why the last attempt was postponed, or an empty string if none was.
    String lastObstacle() {
        return loggedObstacle;
    }
}
