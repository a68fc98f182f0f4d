package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.ExecutionQuorums;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Quorum;
import io.murmur.leaderless.operation.quorum.ReadRound;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.FirstRound;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The general route: executes one command, transaction or script on the local replica. [CoordinatorMachine] creates
/// one instance per operation, normally on the first reachable replica of its keys.
///
/// 1. **Reading.** Each key is read from a quorum ([ExecutionQuorums]). If the local replica lacks something, it merges
///    the result.
/// 2. **Executing.** The local replica runs the program, and makes the events of its effects durable.
/// 3. **Replicating.** Each changed key is sent to the other replicas. A key that the program has only read is sent
///    too, unless the quorum of step 1 holds it. The client gets its reply when W replicas have stored all these
///    keys.
///
/// For a large collection, steps 1 and 3 are a [RowSync]. If the local replica has only a part of a write, step 2
/// begins with a [WholeWriteWait].
///
/// A *count* is the sum of one writer's increments of an element. If a delete has removed only some of these
/// increments, a replica needs their total, the *deleted sum*. If the local replica lacks deleted sums, step 1 is
/// tried once for their rows. If the program would replace a count whose sum is still missing, all replicas must be
/// read.
///
/// A plain write that [must read first][CoordinatorSettings#mustReadFirst] begins here, unless [Runs] serves it. It
/// can also come from the fast route ([WriteMachine]). If it already has events, the acknowledgements of its quorum
/// replace the read of step 1, and step 2 repeats the write if necessary ([FirstRound]). Step 3 always follows.
///
/// If a script uses undeclared keys, step 2 has no effect, and steps 1 and 2 are repeated with them ([KeyDiscovery]).
///
/// The program runs at most once. Before step 2, a failure means "not executed", and a new epoch starts the operation
/// again. After it, a failure leaves the outcome unknown, and a new epoch repeats only step 3.
final class ExecuteMachine implements EventCreator, ParentRequest {

    /// The maximum number of keys of one program that are read or replicated at the same time.
    private static final int KEYS_IN_FLIGHT_MAX = 64;

    private enum Phase {
        READING,
        /// The request to the local replica must be sent again at the next tick.
        POSTPONED,
        EXECUTING,
        REPLICATING
    }

    /// The operation and its circumstances, which stay the same in every epoch.
    ///
    /// @param seen the events of the partition that the session has seen
    record Task(LaneWork work, VersionVector seen, Ticket ticket, KeyRequests keyRequests, Safeguards safeguards) {}

    private final Task task;
    private final Ticket ticket;
    private final Target target;
    private final ExecutionQuorums quorums;
    private Phase phase = Phase.READING;

    /// The keys whose next request has not started.
    private final ArrayDeque<Key> waiting = new ArrayDeque<>();

    /// The keys that must be read again at the next tick.
    private final List<Key> outdated = new ArrayList<>(0);

    private final Map<Key, ReadMachine> reads = new TreeMap<>();

    /// The objects that are still to be stored: by the local replica in step 1, and by W replicas in step 3.
    private final Map<Key, ExecutedKey> unstored = new TreeMap<>();

    /// The context of each key on which all replicas of the read agreed.
    private final Map<Key, VersionVector> agreed = new TreeMap<>();

    /// The finished pull of each large collection, which knows the versions of other replicas.
    private final Map<Key, RowSync> pulls = new TreeMap<>();

    private final KeyDiscovery discovery;
    private int inFlight;
    private @Nullable Outcome outcome;
    private @Nullable Dot lastEvent;
    private @Nullable Successor successor;
    private LaneWork work;

    private WholeWriteWait wholeWrites = new WholeWriteWait();
    private boolean asksAllForSums;
    private boolean isResumed;
    private boolean isAbandoned;

    ExecuteMachine(Task task, Target target, ExecutionQuorums quorums) {
        this.task = task;
        this.work = task.work();
        this.ticket = task.ticket();
        this.target = target;
        this.quorums = quorums;
        this.discovery = new KeyDiscovery(target, quorums.read(), task.seen());
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        FirstRound first = work.firstRound();
        if (first != null && work.operation() instanceof ClientOperation.Put put) {
            if (!first.hasOnlyHistory()) {
                mergeLocally(put.key(), first.reported());
            }
        } else if (quorums.read() != null) {
            waiting.addAll(work.keys());
        }
        proceed(now, out);
    }

    /// Starts the requests for the next keys, or the next step if none is left.
    void proceed(Now now, Outputs<Outcome> out) {
        while (!isDone()
                && !waiting.isEmpty()
                && inFlight < KEYS_IN_FLIGHT_MAX
                && task.keyRequests().hasRoom()) {
            inFlight++;
            startRequest(waiting.remove(), now, out);
        }
        if (isDone() || inFlight > 0 || !waiting.isEmpty() || !outdated.isEmpty() || discovery.isPolling()) {
            return;
        }
        if (phase == Phase.READING || (phase == Phase.POSTPONED && !wholeWrites.isPulling())) {
            execute(now, out);
        } else if (outcome != null) {
            ticket.answer(outcome, out);
        }
    }

    private void startRequest(Key key, Now now, Outputs<Outcome> out) {
        Ticket keyTicket = new Ticket(new Ticket.KeyOfParent(this, key), ticket);
        ExecutedKey object = unstored.get(key);
        RowSyncs rows = task.keyRequests().rows();
        if (object == null && rows.wasLarge(key) && !work.hasBegun()) {
            pull(key);
        } else if (object != null && object.rows() != null) {
            rows.await(
                    new RowSync.Goal(
                            key,
                            Objects.requireNonNull(quorums.write()),
                            VersionVector.EMPTY,
                            object.rows(),
                            !isResumed),
                    this);
        } else if (object == null) {
            // Only the replica that a `RENAME` has read may have the deleted sum of a row.
            Quorum read = key.isElementRow() ? holdersOfRows() : Objects.requireNonNull(quorums.read());
            reads.put(key, task.keyRequests().read(key, read, task.seen(), keyTicket, now, out));
        } else if (phase == Phase.READING) {
            var push = new PushMachine.Push(object, 1, false, true);
            task.keyRequests().push(target.only(List.of(target.self())), push, keyTicket, now, out);
        } else {
            Quorum write = Objects.requireNonNull(quorums.write());
            var push = new PushMachine.Push(object, write.size(), !isResumed, false);
            task.keyRequests().push(write.target(), push, keyTicket, now, out);
        }
    }

    @Override
    public void onKeyDone(Key key, Outcome keyOutcome, Outputs<Outcome> out) {
        inFlight--;
        ReadMachine read = reads.remove(key);
        unstored.remove(key);
        if (keyOutcome instanceof Outcome.Read(var object) && read != null) {
            onRead(key, object, read.replies());
        } else if (keyOutcome instanceof Outcome.Failed(var failure) && (!key.isElementRow() || asksAllForSums)) {
            if (phase == Phase.REPLICATING) {
                failReplication(out);
            } else if (read != null) {
                fail(failure, out);
            } else if (failure == Failure.TRY_AGAIN) {
                // Most likely, the local replica has purged the key since it was read.
                outdated.add(key);
            } else {
                refuse(failure, out);
            }
        }
    }

    private void pull(Key key) {
        task.keyRequests()
                .rows()
                .await(new RowSync.Goal(key, Objects.requireNonNull(quorums.read()), task.seen(), null, false), this);
    }

    /// Called when a pull for which this command waits has found rows that the local replica lacks.
    void onRowsFound() {
        if (wholeWrites.isPulling()) {
            wholeWrites.onRowsFound();
        }
    }

    /// Receives the end of a pull or a push.
    ///
    /// @param failure null after a success
    void onRowsSynced(RowSync sync, @Nullable Failure failure, Outputs<Outcome> out) {
        if (phase != Phase.READING && sync.goal().pushed() == null) {
            wholeWrites.onPulled();
            return;
        }
        inFlight--;
        if (failure == null) {
            pulls.put(sync.goal().key(), sync);
            unstored.remove(sync.goal().key());
        } else if (phase == Phase.REPLICATING) {
            failReplication(out);
        } else {
            refuse(failure, out);
        }
    }

    private void onRead(Key key, StoredObject object, ReadRound replies) {
        FirstRound first = work.firstRound();
        if (first != null && !key.isElementRow()) {
            work = new LaneWork(work.operation(), first.with(object));
        }
        if (object.hasRows()) {
            inFlight++;
            pull(key);
            return;
        }
        if (replies.holderCount() == replies.count()) {
            agreed.put(key, object.context());
        }
        if (object.isKnown() && !replies.isHeldBy(target.self())) {
            mergeLocally(key, object);
        }
    }

    private void mergeLocally(Key key, StoredObject object) {
        unstored.put(key, new ExecutedKey(key, object, List.of(), VersionVector.EMPTY));
        waiting.addFirst(key);
    }

    private void execute(Now now, Outputs<Outcome> out) {
        if (!ticket.hasTimeLeft(now)) {
            fail(Failure.TRY_AGAIN, out);
            return;
        }
        phase = Phase.EXECUTING;
        var request =
                work.toRequest(target.routing(0), wholeWrites.continues(now), !ticket.isExtended(), asksAllForSums);
        out.send(target.self(), discovery.addTo(request), ticket.remainingMillis(now));
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (discovery.onReply(from, reply)) {
            if (phase == Phase.READING) {
                proceed(now, out);
            }
            return;
        } else if (phase != Phase.EXECUTING) {
            return;
        }
        if (reply instanceof ReplicaReply.Executed executed) {
            replicate(executed, now, out);
        } else if (reply instanceof ReplicaReply.NeedsRows(_, var lackingSums)) {
            completeWrites(lackingSums, now, out);
        } else if (reply instanceof ReplicaReply.NeedsKeys(_, var keys)) {
            readUndeclared(keys, now, out);
        } else if (reply instanceof ReplicaReply.NeedsTime) {
            ticket.extend(now, out);
            execute(now, out);
        } else if (reply instanceof ReplicaReply.Postponed || reply instanceof ReplicaReply.StaleEpoch) {
            phase = Phase.POSTPONED;
        } else if (reply instanceof ReplicaReply.Refused(_, var reason)) {
            refuse(Failure.fromCreateRefusal(reason), out);
        } else {
            // The replica has executed a duplicate of the forwarded operation, and has not kept the reply.
            ticket.fail(Failure.UNKNOWN, out);
        }
    }

    private void readUndeclared(List<Key> keys, Now now, Outputs<Outcome> out) {
        if (wholeWrites.isPulling()) {
            phase = Phase.POSTPONED;
        } else if (!discovery.add(keys, now, out)) {
            fail(Failure.TRY_AGAIN, out);
        } else {
            phase = Phase.READING;
            wholeWrites = new WholeWriteWait();
            waiting.addAll(quorums.read() == null ? List.of() : keys);
            proceed(now, out);
        }
    }

    private void completeWrites(List<Key> lackingSums, Now now, Outputs<Outcome> out) {
        phase = Phase.POSTPONED;
        if (wholeWrites.isPulling()) {
            return;
        }
        if (!lackingSums.isEmpty()) {
            // The replica reports missing sums a second time only if the program would replace one of their counts.
            asksAllForSums = !wholeWrites.continues(now);
            wholeWrites.end();
            if (asksAllForSums && target.awaitsHandoff() && task.safeguards().has(Safeguard.HAND_OVER_DELETED_SUMS)) {
                // A replica that is leaving may be the only one that has the sums.
                fail(Failure.TRY_AGAIN, out);
            } else if (quorums.read() != null || asksAllForSums) {
                phase = Phase.READING;
                waiting.addAll(lackingSums);
            }
        } else {
            RowSyncs rows = task.keyRequests().rows();
            Quorum holders = holdersOfRows();
            List<Key> keys = discovery.withFound(work.keys()).stream()
                    .sorted(Comparator.comparing(key -> !rows.wasLarge(key)))
                    .limit(KEYS_IN_FLIGHT_MAX)
                    .toList();
            if (wholeWrites.beginRound(keys.size(), ticket.remainingMillis(now), now)) {
                keys.forEach(key -> rows.await(new RowSync.Goal(key, holders, VersionVector.EMPTY, null, false), this));
            }
        }
        proceed(now, out);
    }

    private Quorum holdersOfRows() {
        RowSyncs rows = task.keyRequests().rows();
        return new Quorum(target, target.voters().count(node -> asksAllForSums || rows.isReachable(node)));
    }

    private void refuse(Failure failure, Outputs<Outcome> out) {
        if (failure.isSpecificToNode() && !work.hasBegun()) {
            successor = new Successor.OtherReplica(operation(), failure);
        } else {
            fail(failure, out);
        }
    }

    private void fail(Failure failure, Outputs<Outcome> out) {
        ticket.fail(work.hasBegun() ? Failure.UNKNOWN : failure, out);
    }

    private void replicate(ReplicaReply.Executed executed, Now now, Outputs<Outcome> out) {
        phase = Phase.REPLICATING;
        VersionVector context = VersionVector.EMPTY;
        for (ExecutedKey key : executed.keys()) {
            ExecutedKey.Rows rows = key.rows();
            context = context.merge(key.object().context());
            task.keyRequests()
                    .rows()
                    .remember(key.key(), rows != null && key.object().hasRows());
            task.keyRequests().cleanups().consider(key.key(), key.object(), ticket, now);
            lastEvent = key.isChanged() ? key.lastEventAfter(lastEvent) : lastEvent;
            if (quorums.write() != null && (key.isChanged() || work.hasBegun() || isReadButNotHeld(key))) {
                unstored.put(key.key(), key);
                waiting.add(key.key());
            }
        }
        outcome = work.toOutcome(executed, context);
        proceed(now, out);
    }

    /// Returns whether the reply may depend on a state of the key that a later read could miss.
    private boolean isReadButNotHeld(ExecutedKey key) {
        ExecutedKey.Rows rows = key.rows();
        RowSync pull = pulls.get(key.key());
        if (rows != null
                && pull != null
                && pull.holdersOf(rows.version())
                        >= Objects.requireNonNull(quorums.write()).size()) {
            return false;
        }
        return quorums.read() != null
                && key.object().isKnown()
                && !key.object().context().equals(agreed.getOrDefault(key.key(), VersionVector.EMPTY))
                && task.safeguards().has(Safeguard.REPLICATE_WHAT_WAS_READ);
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (phase == Phase.POSTPONED) {
            execute(now, out);
        } else {
            discovery.tick(now, out);
            waiting.addAll(quorums.read() == null ? List.of() : outdated);
            outdated.clear();
            proceed(now, out);
        }
    }

    @Override
    public void end(Now now, Outputs<Outcome> out) {
        if (phase == Phase.REPLICATING) {
            failReplication(out);
        } else {
            fail(phase == Phase.EXECUTING && work.operation().isWrite() ? Failure.UNKNOWN : Failure.TRY_AGAIN, out);
        }
    }

    private void failReplication(Outputs<Outcome> out) {
        fail(Objects.requireNonNull(outcome).writtenContext() != null ? Failure.UNKNOWN : Failure.TRY_AGAIN, out);
    }

    @Override
    public boolean isBeforeChanges() {
        return phase == Phase.READING && !work.hasBegun();
    }

    @Override
    public @Nullable Dot storedEvent() {
        return lastEvent;
    }

    /// Returns false while the local replica may be executing the program in the old epoch.
    @Override
    public boolean maySwitchEpoch() {
        return phase != Phase.EXECUTING;
    }

    @Override
    public boolean hasEvent() {
        return work.hasBegun()
                || (phase == Phase.REPLICATING
                        && work.operation().isWrite()
                        && task.safeguards().has(Safeguard.EXECUTE_ONCE));
    }

    /// Abandons this request and returns a new one. Abandoning it also ends its requests for single keys, which
    /// belong to the old epoch.
    @Override
    public EventCreator inEpoch(Target next, Level nextLevel) {
        abandon();
        if (phase != Phase.REPLICATING) {
            Quorum quorum = new Quorum(next, nextLevel.writeQuorum());
            var again = new ExecuteMachine(task, next, new ExecutionQuorums(quorum, quorum));
            again.waiting.addAll(work.keys());
            return again;
        }
        var resumed =
                new ExecuteMachine(task, next, new ExecutionQuorums(null, new Quorum(next, nextLevel.writeQuorum())));
        resumed.phase = Phase.REPLICATING;
        resumed.isResumed = true;
        resumed.outcome = outcome;
        resumed.unstored.putAll(unstored);
        resumed.waiting.addAll(unstored.keySet());
        return resumed;
    }

    @Override
    public void resume(Now now, Outputs<Outcome> out) {
        proceed(now, out);
    }

    @Override
    public void abandon() {
        isAbandoned = true;
    }

    @Override
    public @Nullable Successor successor() {
        return successor;
    }

    @Override
    public ClientOperation.OfKey operation() {
        return task.seen().isEmpty() ? work.operation() : new ClientOperation.InSession(work.operation(), task.seen());
    }

    @Override
    public long correlation() {
        return target.correlation();
    }

    @Override
    public Ticket ticket() {
        return ticket;
    }

    @Override
    public boolean isDone() {
        return isAbandoned || successor != null || ticket.isOver();
    }
}
