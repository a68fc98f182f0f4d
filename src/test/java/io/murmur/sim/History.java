package io.murmur.sim;

import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.DropExpired;
import io.murmur.leaderless.value.change.FirstRound;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The record of one run: the clients' requests and replies, and, for every dot, the write that it identifies and the
/// context of that write.
public final class History {

    /// A client's operation.
    public static final class Operation {
        /// The first number of the reads that ask all replicas at the end of the run.
        public static final long FIRST_OF_ALL = 1_000_000;

        private final long number;
        private final Key key;
        private final @Nullable OperationId write;
        private final boolean plain;
        private final long startNanos;
        private long endNanos = Long.MAX_VALUE;
        private @Nullable Outcome outcome;
        private boolean repeated;

        public Operation(long number, Key key, @Nullable OperationId write, boolean plain, long startNanos) {
            this.number = number;
            this.key = key;
            this.write = write;
            this.plain = plain;
            this.startNanos = startNanos;
        }

        public long number() {
            return number;
        }

        public Key key() {
            return key;
        }

        /// Returns the id of a write, or null for a read.
        public @Nullable OperationId write() {
            return write;
        }

        /// Returns whether the operation is a write without a context.
        public boolean isPlain() {
            return plain;
        }

        /// Returns whether the operation is one of the reads that ask all replicas at the end of the run.
        public boolean asksAll() {
            return number >= FIRST_OF_ALL;
        }

        public void end(Outcome how, long nanos) {
            outcome = how;
            endNanos = nanos;
        }

        /// Records that the client retries the operation with the same id.
        public void repeat() {
            repeated = true;
        }

        public boolean isRepeated() {
            return repeated;
        }

        /// Returns whether this is a write whose only attempt failed with an error that means "not executed".
        public boolean isSurelyNotExecuted() {
            return write != null
                    && !repeated
                    && outcome instanceof Outcome.Failed(var failure)
                    && failure != Failure.UNKNOWN;
        }

        public boolean hasEnded() {
            return outcome != null;
        }

        /// Returns the context of an acknowledged write, or null for any other operation.
        public @Nullable VersionVector acknowledged() {
            return write != null && outcome instanceof Outcome.Written(var past, _, _) ? past.context() : null;
        }

        /// Returns the number in the reply to an acknowledged increment or change of elements, or null
        /// otherwise.
        public @Nullable Long answeredNumber() {
            return outcome instanceof Outcome.Written(_, _, var number) ? number : null;
        }

        /// Returns the object that a successful read returned, or null for any other operation.
        public @Nullable StoredObject seen() {
            return write == null && outcome instanceof Outcome.Read(var object) ? object : null;
        }

        public long startNanos() {
            return startNanos;
        }

        public long endNanos() {
            return endNanos;
        }

        public boolean endedBefore(Operation other) {
            return outcome != null && endNanos < other.startNanos;
        }

        @Override
        public String toString() {
            return (write == null ? "read " : "write ") + number + " of " + key + (plain ? "" : " with context") + " ["
                    + startNanos + ".." + endNanos + "] -> " + outcome;
        }
    }

    /// The creation of one event, which a dot identifies.
    ///
    /// @param operation the operation that the event executes
    /// @param object the key's object right after the event was created
    /// @param attempt whether this is the first or the second dot of an attempt
    /// @param tryNanos the time at which the coordinator began this attempt of the operation
    public record Creating(
            Dot dot, Key key, OperationId operation, StoredObject object, Attempt attempt, long tryNanos) {}

    /// A replica durably purged a deleted key.
    public record Purge(Key key, StoredObject object, long nanos) {}

    private final List<Purge> purges = new ArrayList<>();
    private final List<Fact> facts = new ArrayList<>();
    private final List<Increment> increments = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<ReplicaNotice.EventsLost> lost = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final TreeMap<Integer, TreeMap<Dot, Creating>> creations = new TreeMap<>();
    /// Caches [#creationsOf], which checkers call in their inner loops.
    private final TreeMap<Key, List<Creating>> creationsByKey = new TreeMap<>();

    private final Partitions partitions;
    private final List<String> violations = new ArrayList<>();
    private final Verdicts verdicts = new Verdicts();
    private boolean unsyncedWritesLost;

    public History(Partitions partitions) {
        this.partitions = partitions;
    }

    public void add(Operation operation) {
        operations.add(operation);
    }

    public List<Operation> operations() {
        return operations;
    }

    public void note(Fact fact) {
        facts.add(fact);
    }

    /// Records a purge. Purging a key that still shows a value is itself a violation.
    public void purged(Purge purge) {
        purges.add(purge);
        if (purge.object().isAliveAt(World.wallMillis(purge.nanos()))) {
            violate("purged though it lives: " + purge);
        }
    }

    public List<Purge> purges() {
        return purges;
    }

    /// Records that no node holds these events of a key any more.
    public void lost(ReplicaNotice.EventsLost events) {
        lost.add(events);
    }

    /// Returns the merged context of a key's purges before `nanos`. Every replica must have known this context,
    /// because otherwise the key must not be purged.
    public VersionVector purgedBefore(Key key, long nanos) {
        VersionVector known = VersionVector.EMPTY;
        for (Purge purge : purges) {
            if (purge.key().equals(key) && purge.nanos() <= nanos) {
                known = known.merge(purge.object().context());
            }
        }
        return known;
    }

    /// Returns whether an event of a key, and everything that it superseded, is lost on all nodes.
    public boolean isLost(Key key, Dot event) {
        return lost.stream()
                .anyMatch(events -> events.key().equals(key) && events.dots().contains(event));
    }

    /// Returns the events of a key that are known to be lost on all nodes.
    VersionVector lostOf(Key key) {
        VersionVector known = VersionVector.EMPTY;
        for (ReplicaNotice.EventsLost events : lost) {
            for (Dot dot : events.key().equals(key) ? events.dots() : List.<Dot>of()) {
                known = known.merge(VersionVector.of(dot));
            }
        }
        return known;
    }

    /// Returns all facts of one kind, in the order in which they were recorded.
    public <F extends Fact> List<F> all(Class<F> kind) {
        return facts.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /// Returns the action that forgets the dots after this moment, as a cluster does whose machines are all reset.
    Runnable snapshotDots() {
        Map<Integer, Set<Dot>> earlier = new TreeMap<>();
        creations.forEach((partition, dots) -> earlier.put(partition, new TreeSet<>(dots.keySet())));
        return () -> {
            creations.forEach((partition, dots) -> dots.keySet().retainAll(earlier.getOrDefault(partition, Set.of())));
            creationsByKey.clear();
        };
    }

    /// Records a dot. A dot that identifies two writes of one partition is itself a violation.
    public void created(Creating creating) {
        creationsByKey.remove(creating.key());
        int partition = partitions.of(creating.key());
        Creating before =
                creations.computeIfAbsent(partition, _ -> new TreeMap<>()).putIfAbsent(creating.dot(), creating);
        if (before != null && !before.operation().equals(creating.operation())) {
            violate("dot " + creating.dot() + " of partition " + partition + " names two writes: " + before.operation()
                    + " and " + creating.operation());
        }
    }

    /// Returns the event that was created under a dot of `key`, or null if the dot was never created.
    public @Nullable Creating creating(Key key, Dot dot) {
        return creations
                .computeIfAbsent(partitions.of(key), _ -> new TreeMap<>())
                .get(dot);
    }

    /// Returns all events that were created in a partition.
    public List<Creating> creationsIn(int partition) {
        return List.copyOf(
                creations.computeIfAbsent(partition, _ -> new TreeMap<>()).values());
    }

    /// An increment by a power of two that no other increment of the key uses.
    ///
    /// @param element the element of the key that is incremented; null for the key itself
    public record Increment(
            Operation operation, long amount, @Nullable Element element) {}

    /// Returns the next power of two that no increment has added to the key, or 0 if none is left.
    long nextAmount(Key key) {
        long used = incrementsOf(key).size();
        return used < Long.SIZE - 2 ? 1L << used : 0;
    }

    /// A write in a run in which clients change elements.
    ///
    /// @param mutation the change that the write requests
    public record Change(Operation operation, Mutation mutation) {

        public boolean isAcknowledged() {
            return operation.acknowledged() != null;
        }

        /// Returns whether any operation may see the change. A refused change is never visible.
        public boolean mayHaveHappened() {
            return !operation.isSurelyNotExecuted();
        }

        /// Returns whether the write was refused because the key does not exist or has another type.
        public boolean isRefusedForWhatIsShown() {
            return operation.outcome instanceof Outcome.Failed(var failure)
                    && (failure == Failure.NO_SUCH_KEY || failure == Failure.WRONG_TYPE);
        }

        /// Returns whether the change had taken full effect when the client received the reply, so that no
        /// other attempt can arrive late.
        public boolean isOver() {
            return isAcknowledged() && !operation.isRepeated();
        }
    }

    public void add(Change change) {
        changes.add(change);
    }

    public List<Change> changesOf(Key key) {
        return changes.stream()
                .filter(change -> change.operation().key().equals(key))
                .toList();
    }

    public void add(Increment increment) {
        increments.add(increment);
    }

    /// Returns the operation that writes under this id, or null if the id belongs to no client operation.
    public @Nullable Operation operationOf(OperationId id) {
        for (Operation operation : operations) {
            if (id.equals(operation.write())) {
                return operation;
            }
        }
        return null;
    }

    public List<Increment> incrementsOf(Key key) {
        return increments.stream()
                .filter(increment -> increment.operation().key().equals(key))
                .toList();
    }

    /// Returns all events that were created for `key`.
    public List<Creating> creationsOf(Key key) {
        return creationsByKey.computeIfAbsent(
                key,
                _ -> creationsIn(partitions.of(key)).stream()
                        .filter(creating -> creating.key().equals(key))
                        .toList());
    }

    public int partitionOf(Key key) {
        return partitions.of(key);
    }

    /// Returns, in order, the keys of a partition that showed a value in their last read.
    public List<Key> livingKeys(int partition) {
        TreeMap<Key, Operation> last = new TreeMap<>();
        for (Operation read : operations) {
            if (read.seen() != null && partitions.of(read.key()) == partition) {
                last.merge(read.key(), read, (one, other) -> one.startNanos > other.startNanos ? one : other);
            }
        }
        List<Key> living = new ArrayList<>();
        last.forEach((key, read) -> {
            StoredObject seen = read.seen();
            if (seen != null && seen.isAliveAt(World.wallMillis(read.endNanos()))) {
                living.add(key);
            }
        });
        return living;
    }

    /// Counts one case that a checker has evaluated, whether the case passed or not.
    ///
    /// @param rule the name of the checker's counter. A checker with several rules appends a dot and the rule.
    public void judged(String rule) {
        verdicts.add(rule, 1);
    }

    public Verdicts verdicts() {
        return verdicts;
    }

    public void violate(String sentence) {
        violations.add(sentence);
    }

    /// Records that power failed while writes of a namespace with `durability = os` were not yet on disk.
    void unsyncedWritesLost() {
        unsyncedWritesLost = true;
    }

    /// Returns whether acknowledged writes may have been lost without breaking a guarantee.
    boolean hasLostUnsyncedWrites() {
        return unsyncedWritesLost;
    }

    public List<String> violations() {
        return violations;
    }

    /// Reports to the history which dots a simulated node created and which keys it purged.
    static final class Witness {

        private final World world;
        private final History history;
        private final List<NodeId> members;
        private final TreeMap<Long, ReplicaRequest.CreateEvent> creates = new TreeMap<>();
        private final TreeMap<Long, OperationId> programs = new TreeMap<>();
        private final TreeMap<Long, Long> triesNanos = new TreeMap<>();

        /// The requests that complete a first round, and the time at which the attempt of each event of a first round
        /// began.
        private final TreeMap<Long, FirstRound> secondRounds = new TreeMap<>();

        private final TreeMap<Dot, Long> firstRoundsNanos = new TreeMap<>();

        private final TreeMap<OperationId, Long> lastTriesNanos = new TreeMap<>();

        /// @param members the nodes of the cluster, without those of linked regions
        Witness(World world, History history, List<NodeId> members) {
            this.members = members;
            this.world = world;
            this.history = history;
        }

        void sent(Message message) {
            if (message instanceof RunRequest.CreateEvents run) {
                run.requests().forEach(this::sent);
            }
            if (message instanceof ReplicaRequest.CreateEvent || message instanceof ReplicaRequest.Recall) {
                long correlation = ((ReplicaRequest) message).routing().correlation();
                triesNanos.putIfAbsent(tryOf(correlation), world.nanos());
                lastTriesNanos.put(
                        message instanceof ReplicaRequest.Recall recall
                                ? recall.operation()
                                : ((ReplicaRequest.CreateEvent) message).operation(),
                        triesNanos.get(tryOf(correlation)));
            }
            if (message instanceof ReplicaRequest.CreateEvent create) {
                creates.put(create.routing().correlation(), create);
            } else if (message instanceof ReplicaRequest.Execute execute) {
                programs.put(execute.routing().correlation(), execute.operation());
            } else if (message instanceof ReplicaRequest.ExecuteWrite change) {
                programs.put(change.routing().correlation(), change.operation());
                if (change.firstRound() != null) {
                    secondRounds.put(change.routing().correlation(), change.firstRound());
                }
                history.judged(
                        change.mutation() instanceof DropExpired
                                ? "writes.cleanups"
                                : change.firstRound() == null ? "writes.general" : "writes.secondRounds");
            } else if (message instanceof ReplicaReply.RowsHeld held && held.page() != null) {
                history.judged(held.page().hasMore() ? "rows.pages" : "rows.transfers");
            } else if (message instanceof ReplicaReply.NeedsKeys) {
                history.judged("calls.trials");
            } else if (message instanceof ReplicaReply.ClockHeld) {
                history.judged("calls.clocks");
            } else if (message instanceof ReplicaReply.Postponed) {
                history.judged("calls.postponed");
            }
        }

        /// Returns the id of an attempt. The correlation ids of all phases of an attempt differ only in their
        /// last bits.
        private static long tryOf(long correlation) {
            return correlation >>> 4;
        }

        void note(Output<ReplicaReply> output) {
            if (output instanceof Output.Publish<ReplicaReply>(ReplicaNotice.EventsLost events)) {
                history.lost(events);
            }
            if (output instanceof Output.Send<ReplicaReply>(_, ReplicaReply.Executed executed, _)) {
                noteExecuted(executed);
            }
            if (output instanceof Output.Send<ReplicaReply>(_, ReplicaReply.EventCreated created, _)) {
                ReplicaRequest.CreateEvent asked = Objects.requireNonNull(creates.get(created.correlation()));
                long tryNanos = Objects.requireNonNull(triesNanos.get(tryOf(created.correlation())));
                firstRoundsNanos.put(created.applied().getFirst(), tryNanos);
                created.applied().stream()
                        .filter(dot -> dot.equals(created.applied().getFirst())
                                || created.object().holds(dot))
                        .forEach(dot -> history.created(new Creating(
                                dot, asked.key(), asked.operation(), created.object(), asked.attempt(), tryNanos)));
            }
        }

        private void noteExecuted(ReplicaReply.Executed executed) {
            OperationId operation = programs.get(executed.correlation());
            FirstRound first = secondRounds.get(executed.correlation());
            long tryNanos = first == null
                    ? world.nanos()
                    : first.applied().isEmpty()
                            ? lastTriesNanos.get(operation)
                            : firstRoundsNanos.get(first.applied().getFirst());
            for (ExecutedKey key : executed.keys()) {
                key.applied().stream()
                        .filter(dot -> !key.before().covers(dot))
                        .forEach(dot -> history.created(new Creating(
                                dot,
                                key.key(),
                                operation,
                                key.object(),
                                first == null ? Attempt.FIRST : Attempt.GENERAL,
                                tryNanos)));
            }
        }

        void note(Recorded durable) {
            RowChange row = durable.row();
            if (row == null || row.key().isElementRow()) {
                return;
            }
            if (durable.event() instanceof ReplicaEvent.Purged) {
                history.purged(new Purge(row.key(), row.before(), world.nanos()));
            }
            row.after().siblings().stream()
                    .filter(sibling -> isOwnDelete(sibling) && history.creating(row.key(), sibling.dot()) == null)
                    .forEach(sibling -> noteOwnDelete(row, sibling));
            row.after().siblings().stream()
                    .filter(mark -> mark.operation()
                                    .equals(OperationId.ofCorrections(mark.dot().actor()))
                            && history.creating(row.key(), mark.dot()) == null)
                    .forEach(mark -> history.created(new Creating(
                            mark.dot(), row.key(), mark.operation(), row.after(), Attempt.FIRST, world.nanos())));
        }

        /// Returns whether a node deleted an expired value or evicted a key, without a client request.
        private static boolean isOwnDelete(Sibling sibling) {
            return sibling.isDelete()
                    && sibling.operation().origin() == sibling.dot().actor().incarnation();
        }

        private void noteOwnDelete(RowChange row, Sibling delete) {
            history.created(new Creating(
                    delete.dot(), row.key(), delete.operation(), row.after(), Attempt.FIRST, world.nanos()));
            // The delete of another region has replaced the object there, and its history has checked that.
            if (!delete.isEviction() && members.contains(delete.dot().actor().node())) {
                history.purged(new Purge(row.key(), row.before(), world.nanos()));
            }
        }
    }
}
