package io.murmur.leaderless.antientropy;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.answer.Items;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// One anti-entropy exchange with one peer. It fetches the data that the peer's replicas have and this node's
/// replicas lack. [ExchangeMachine] starts it, and the package comment gives an overview.
///
/// The phases are listed below. A failure in any phase ends the exchange.
/// 1. [OperationCopy] runs only if this node has lost data.
/// 2. [Comparison] finds the partitions that differ.
/// 3. [ClockCatchUp] fetches the events that the clocks show to be missing.
/// 4. [KeySweep], with the [PurgedKeyCleanup], runs only if this node has lost data.
/// 5. [KeyCatchUp] runs only if the clocks do not explain all differences.
final class Exchange {

    private final ExchangePhase.Context context;
    private final ClusterState cluster;
    private final PurgedKeyCleanup cleanup;
    private ExchangePhase phase;
    private boolean done;
    private int differingCount;
    /// The partitions whose differences the clocks may not explain. [KeyCatchUp] compares their keys.
    private final TreeMap<Integer, FetchedObjects.ReplicaEpochs> suspects = new TreeMap<>();

    /// The partitions in which this node may still hold keys that the peer has purged. They are never reported as
    /// agreed. If such a key is written during a [KeyCatchUp], that phase mistakes the difference for a write in
    /// flight, so its result does not prove that the two nodes agree.
    private final Set<Integer> notCleaned = new TreeSet<>();

    /// @param cluster the state of the cluster when the exchange begins
    Exchange(ExchangePhase.Context context, ClusterState cluster) {
        this.context = context;
        this.cluster = cluster;
        this.cleanup = new PurgedKeyCleanup(context, cluster);
        List<Integer> ofPeer = copiesOperations(context.sourcesNeeded(), context.settings())
                ? cluster.sharedWith(context.peer()).stream()
                        .filter(partition ->
                                cluster.replicasOf(partition).nodes().contains(context.peer()))
                        .sorted()
                        .toList()
                : List.of();
        this.phase = ofPeer.isEmpty()
                ? newComparison(context)
                : new OperationCopy(context, cluster, ofPeer, context.sourcesNeeded(), /* isRefill= */ true);
    }

    /// Returns whether exchanges begin with an [OperationCopy]. They are then needed even if the data is equal.
    static boolean copiesOperations(int sourcesNeeded, ExchangeSettings settings) {
        return sourcesNeeded > 0 && settings.safeguards().has(Safeguard.COPY_OPERATIONS);
    }

    /// Each node lists the partitions that it shares with the other node.
    private static Comparison newComparison(ExchangePhase.Context context) {
        return new Comparison(context, new Scope.Shared(context.peer()), new Scope.Shared(context.self()));
    }

    void begin(Now now, Outputs<ExchangeNotice> out) {
        phase.begin(now, out);
    }

    void onReply(NodeId from, SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (!done && context.requests().acceptReply(from, reply)) {
            phase.onReply(reply, now, out);
            endPhaseIfDone(now, out);
        }
    }

    void onStored(ReplicaReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (!done && context.onStored(reply, now, out)) {
            advance(now, out);
        }
    }

    void tick(Now now, Outputs<ExchangeNotice> out) {
        if (!done) {
            context.tick(now, out);
            advance(now, out);
        }
    }

    /// Checks for failures first: an object that could not be stored must not count as stored.
    private void advance(Now now, Outputs<ExchangeNotice> out) {
        if (failure(now) == null) {
            phase.advance(now, out);
        }
        endPhaseIfDone(now, out);
    }

    private void endPhaseIfDone(Now now, Outputs<ExchangeNotice> out) {
        String failure = failure(now);
        if (failure != null) {
            done = true;
            out.publish(new ExchangeNotice.GivenUp(context.peer(), failure));
        } else if (phase.isDone()) {
            startNextPhase(now, out);
        }
    }

    private @Nullable String failure(Now now) {
        return phase instanceof Comparison partitions && partitions.isTooLarge()
                ? "too many partitions differ to be listed"
                : context.failure(now);
    }

    private void startNextPhase(Now now, Outputs<ExchangeNotice> out) {
        switch (phase) {
            case OperationCopy _ -> begin(newComparison(context), now, out);
            case Comparison partitions -> afterPartitions(partitions, now, out);
            case ClockCatchUp clocks -> afterClocks(clocks, now, out);
            case KeySweep sweep -> afterSweep(sweep, now, out);
            case KeyCatchUp keys -> {
                if (keys.isInSync()) {
                    reportAgreement(
                            keys.partitions().stream()
                                    .filter(partition -> !notCleaned.contains(partition))
                                    .toList(),
                            now,
                            out);
                }
                end(out);
            }
        }
    }

    private void afterPartitions(Comparison comparison, Now now, Outputs<ExchangeNotice> out) {
        SortedSet<Integer> differingPartitions = partitionsOf(comparison.difference());
        SortedSet<Integer> agreed = partitionsOf(comparison.localItems());
        agreed.removeAll(differingPartitions);
        reportAgreement(agreed, now, out);
        differingCount = differingPartitions.size();
        if (differingPartitions.isEmpty()) {
            end(out);
        } else {
            begin(new ClockCatchUp(context, List.copyOf(differingPartitions), null, needsCleanup()), now, out);
        }
    }

    private static SortedSet<Integer> partitionsOf(ItemList items) {
        SortedSet<Integer> partitions = new TreeSet<>();
        for (int i = 0; i < items.size(); i++) {
            partitions.add(Items.partitionOf(items.get(i)));
        }
        return partitions;
    }

    private void reportAgreement(Collection<Integer> partitions, Now now, Outputs<ExchangeNotice> out) {
        if (!partitions.isEmpty()) {
            context.agreements().recordAgreement(context.peer(), partitions, now);
            out.publish(new ExchangeNotice.Agreed(context.peer(), List.copyOf(partitions)));
        }
    }

    private void begin(ExchangePhase nextPhase, Now now, Outputs<ExchangeNotice> out) {
        phase = nextPhase;
        phase.begin(now, out);
    }

    private void afterClocks(ClockCatchUp clocks, Now now, Outputs<ExchangeNotice> out) {
        reportAgreement(clocks.inSync(), now, out);
        if (!clocks.caughtUp().isEmpty()) {
            out.publish(new ExchangeNotice.CaughtUp(context.peer(), clocks.caughtUp()));
        }
        for (Integer partition : clocks.differentDespiteClocks()) {
            if (!context.agreements().isFreeing(partition)
                    || context.agreements().isOverdue(context.peer(), partition, now)) {
                addSuspect(partition, clocks);
            }
        }
        // Under constant writes the clocks always differ and could hide damage, so compare the keys from time to
        // time.
        for (Integer partition : clocks.unexplained()) {
            if (context.agreements().isOverdue(context.peer(), partition, now)) {
                addSuspect(partition, clocks);
            }
        }
        context.agreements().limit(context.peer(), suspects, context.settings().partitionsMax());
        if (needsCleanup() && !(clocks.caughtUp().isEmpty() && clocks.outrun().isEmpty())) {
            begin(new KeySweep(context, clocks, cleanup, cluster), now, out);
        } else {
            catchUpByKeys(now, out);
        }
    }

    private boolean needsCleanup() {
        return !context.hasLostNoData() && context.settings().safeguards().has(Safeguard.DROP_PURGED_AFTER_LOSS);
    }

    private void afterSweep(KeySweep sweep, Now now, Outputs<ExchangeNotice> out) {
        List<Integer> compared = sweep.partitions();
        compared.forEach(partition -> context.purgeEvidence().recordAsked(context.peer(), partition));
        List<Integer> cleaned =
                compared.stream().filter(cleanup::hasAskedEnough).toList();
        out.publish(new ExchangeNotice.PurgedRemoved(context.peer(), compared, cleaned));
        if (context.settings().safeguards().has(Safeguard.AGREE_AFTER_DROPPING_PURGED)) {
            notCleaned.addAll(suspects.keySet());
            cleaned.forEach(notCleaned::remove);
        }
        catchUpByKeys(now, out);
    }

    private void addSuspect(Integer partition, ClockCatchUp clocks) {
        FetchedObjects.ReplicaEpochs epochs = clocks.replicaEpochs().get(partition);
        if (epochs != null) {
            suspects.put(partition, epochs);
        }
    }

    private void catchUpByKeys(Now now, Outputs<ExchangeNotice> out) {
        if (suspects.isEmpty()) {
            end(out);
        } else {
            begin(new KeyCatchUp(context, suspects), now, out);
        }
    }

    private void end(Outputs<ExchangeNotice> out) {
        done = true;
        out.publish(new ExchangeNotice.Ended(context.peer(), differingCount));
    }

    NodeId peer() {
        return context.peer();
    }

    boolean isDone() {
        return done;
    }
}
