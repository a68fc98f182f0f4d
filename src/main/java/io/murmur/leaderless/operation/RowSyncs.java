package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.operation.quorum.Targets;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.trace.Turn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Starts the [RowSync]s of one coordinator, and lets the commands on one collection share them.
///
/// A collection has one shared pull at a time. A command that arrives meanwhile waits for the next one, because the
/// running one could miss a write that was acknowledged before that command. The commands of one batch of the lane
/// share its push.
final class RowSyncs {
    private static final int HINTS = 4096;
    private static final int SKIPS_PER_FAILED_LOOKUP = 4;

    /// The end of a wait, which the coordinator passes to its command.
    ///
    /// @param failure null after a success
    record Completion(
            ExecuteMachine command, RowSync sync, @Nullable Failure failure) {}

    private record Queued(RowSync.Goal goal, ExecuteMachine command) {}

    private static final class OfKey {
        private final List<RowSync> running = new ArrayList<>(2);
        private final List<Queued> queued = new ArrayList<>();
    }

    private final RequestTable table;
    private final ReplicationLimits limits;
    private final Supplier<Targets> targets;
    private final LongSupplier resendTimeout;
    private final LookupTable<Key, OfKey> byKey = new LookupTable<>();
    private final SequencedSet<Key> due = new LinkedHashSet<>();
    private final ArrayDeque<Completion> completions = new ArrayDeque<>();

    /// The hashes of keys that were recently large. A wrong hint only costs time.
    private final long[] hints = new long[HINTS];

    /// For each hint, the number of upcoming reads that skip the lookup of their element.
    private final byte[] skippedLookups = new byte[HINTS];

    RowSyncs(RequestTable table, ReplicationLimits limits, Supplier<Targets> targets, LongSupplier resendTimeout) {
        this.table = table;
        this.limits = limits;
        this.targets = targets;
        this.resendTimeout = resendTimeout;
    }

    boolean wasLarge(Key key) {
        return hints[(int) key.hash() & (HINTS - 1)] == key.hash();
    }

    void remember(Key key, boolean isLarge) {
        if (isLarge || wasLarge(key)) {
            hints[(int) key.hash() & (HINTS - 1)] = isLarge ? key.hash() : 0;
        }
    }

    /// Returns whether a read should try to look up its element in a run. Each failed lookup makes the next few
    /// reads of the key skip it, so that little time is lost on a key whose lookups mostly fail.
    boolean triesLookup(Key key) {
        int hint = (int) key.hash() & (HINTS - 1);
        boolean skips = skippedLookups[hint] > 0;
        skippedLookups[hint] = (byte) Math.max(0, skippedLookups[hint] - 1);
        return !skips;
    }

    void onLookupFailed(Key key) {
        int hint = (int) key.hash() & (HINTS - 1);
        skippedLookups[hint] = (byte) Math.min(Byte.MAX_VALUE, skippedLookups[hint] + SKIPS_PER_FAILED_LOOKUP);
    }

    /// Makes a command wait for a goal. [#startDue] sends the messages.
    void await(RowSync.Goal goal, ExecuteMachine command) {
        OfKey ofKey = byKey.get(goal.key());
        if (ofKey == null) {
            ofKey = new OfKey();
            byKey.put(goal.key(), ofKey);
        }
        RowSync same = runningFor(goal, ofKey);
        if (same != null && goal.pushed() != null) {
            same.add(command);
            return;
        }
        ofKey.queued.add(new Queued(goal, command));
        if (same == null) {
            due.add(goal.key());
        }
    }

    private static @Nullable RowSync runningFor(RowSync.Goal goal, OfKey ofKey) {
        for (RowSync sync : ofKey.running) {
            if (areSame(sync.goal(), goal)) {
                return sync;
            }
        }
        return null;
    }

    @SuppressWarnings("ReferenceEquality") // The commands of a batch get one instance.
    private static boolean areSame(RowSync.Goal left, RowSync.Goal right) {
        Target first = left.quorum().target();
        Target second = right.quorum().target();
        return left.pushed() == right.pushed()
                && left.quorum().size() == right.quorum().size()
                && first.epoch() == second.epoch()
                && first.replicas().equals(second.replicas())
                && left.seen().equals(right.seen());
    }

    /// Starts the requests that need not wait any longer.
    void startDue(Turn turn, Now now, Outputs<Outcome> out) {
        while (!due.isEmpty() && !table.isFull()) {
            Key key = due.removeFirst();
            OfKey ofKey = Objects.requireNonNull(byKey.get(key));
            ofKey.queued.removeIf(queued -> queued.command().isDone());
            Queued first = ofKey.queued.stream()
                    .filter(queued -> runningFor(queued.goal(), ofKey) == null)
                    .findFirst()
                    .orElse(null);
            if (first != null) {
                due.add(key);
                start(first.goal(), ofKey, turn, now, out);
            } else if (ofKey.running.isEmpty()) {
                byKey.remove(key);
            }
        }
    }

    private void start(RowSync.Goal goal, OfKey ofKey, Turn turn, Now now, Outputs<Outcome> out) {
        Target target = goal.quorum().target().withCorrelation(table.nextCorrelation());
        var sync = new RowSync(goal, target, targets.get().inPreferenceOrder(target), this);
        for (Queued queued : ofKey.queued) {
            if (areSame(queued.goal(), goal)) {
                queued.command().ticket().trace().continueIn(turn);
                sync.add(queued.command());
            }
        }
        ofKey.queued.removeIf(queued -> areSame(queued.goal(), goal));
        ofKey.running.add(sync);
        table.add(sync);
        sync.begin(now, out);
        if (sync.isDone()) {
            table.remove(target.correlation());
        }
    }

    void onFinished(RowSync sync, @Nullable Failure failure) {
        release(sync, failure);
        ofKey(sync.goal().key()).running.remove(sync);
        due.add(sync.goal().key());
    }

    /// Tells all commands that wait for a collection that a pull has found the missing rows of a write.
    void onRowsFound(Key key) {
        ofKey(key).running.forEach(sync -> sync.waiting().forEach(ExecuteMachine::onRowsFound));
        ofKey(key).queued.forEach(queued -> queued.command().onRowsFound());
    }

    /// Ends the wait of all commands that need a pull, because the local replica takes long to catch up.
    void onFarBehind(RowSync pull) {
        List<Queued> queued = ofKey(pull.goal().key()).queued;
        queued.stream()
                .filter(next -> next.goal().pushed() == null)
                .forEach(next -> pull.waiting().add(next.command()));
        queued.removeIf(next -> next.goal().pushed() == null);
        release(pull, Failure.TRY_AGAIN);
    }

    private void release(RowSync sync, @Nullable Failure failure) {
        sync.waiting().forEach(command -> completions.add(new Completion(command, sync, failure)));
        sync.waiting().clear();
    }

    @Nullable
    Completion nextCompletion() {
        return completions.poll();
    }

    boolean isTransferringPages(Key key) {
        return ofKey(key).running.stream().anyMatch(RowSync::isTransferringPages);
    }

    private OfKey ofKey(Key key) {
        return Objects.requireNonNull(byKey.get(key));
    }

    boolean isReachable(NodeId node) {
        return targets.get().cluster().isReachable(node);
    }

    long hedgeMillis() {
        return limits.hedgeMillis();
    }

    long resendMillis() {
        return Math.max(limits.resendMillis(), resendTimeout.getAsLong());
    }
}
