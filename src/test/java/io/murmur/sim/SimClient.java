package io.murmur.sim;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import io.murmur.sim.check.Conditions;
import io.murmur.sim.check.part.AdditionsAreCounted;
import io.murmur.sim.epochs.SimEpochs;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// A simulated client. It sends writes with and without a context, deletes and reads. It sends one at a time, each
/// through a random node. A write with an unknown outcome is sometimes retried through another node, with the same
/// operation id.
final class SimClient {

    private static final long TIMEOUT_MILLIS = 1500;

    private static final long LATE_RETRY_NANOS_MAX = 12_000 * World.MILLI;

    /// The errors of a client's clock: none, an hour either way, and a century ahead.
    private static final long[] CLOCK_OFFSETS_MILLIS = {0, -3_600_000, 3_600_000, 36_500 * 86_400_000L};

    private final SimCluster cluster;
    private final List<SimNode> nodes;
    private final long origin;
    private final SplittableRandom random;
    private final TreeMap<Key, CausalPast> lastSeen = new TreeMap<>();
    /// The events that the client's session has seen, by partition.
    private final TreeMap<Integer, VersionVector> session = new TreeMap<>();
    private final long clockOffsetMillis;
    private int left;
    private long sequence;
    private boolean writesContent;

    SimClient(SimCluster cluster, List<SimNode> nodes, long origin) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.origin = origin;
        this.random = cluster.world().stream();
        this.left = cluster.options().operationsPerClient();
        this.clockOffsetMillis = cluster.world().retriesLate() && cluster.copiesAllOperations()
                ? CLOCK_OFFSETS_MILLIS[random.nextInt(CLOCK_OFFSETS_MILLIS.length)]
                : 0;
    }

    private OperationId nextId() {
        long millis = cluster.world().wallMillis() + clockOffsetMillis;
        return new OperationId(origin, OperationId.firstSequenceAt(millis) | ++sequence);
    }

    /// Makes this client also replace whole collections, as `RENAME` does.
    SimClient writingContent(boolean on) {
        writesContent = on;
        return this;
    }

    void next() {
        if (left-- <= 0 || cluster.world().nanos() > Simulation.LAST_REQUEST_NANOS) {
            return;
        }
        cluster.world()
                .after(
                        random.nextLong((cluster.epochs() == null && !isExpiringCache() ? 60 : 300) * World.MILLI),
                        this::begin);
    }

    /// In such a run, clients change many expiry times, and are slow enough to overlap with most restarts.
    private boolean isExpiringCache() {
        return cluster.limit() != null && cluster.options().setsExpiries();
    }

    /// Deletes each key once.
    void deleteAll() {
        left = 0;
        for (int number = 0; number < cluster.options().keys(); number++) {
            Key key = cluster.key(number);
            OperationId id = nextId();
            var operation = new History.Operation(
                    sequence, key, id, true, cluster.world().nanos());
            cluster.history().add(operation);
            if (cluster.options().changesParts()) {
                cluster.history().add(new History.Change(operation, new Mutation.Delete()));
            }
            write(operation, new ClientOperation.Put(key, new Mutation.Delete(), null, id, AttemptCount.ONLY, 0), 1);
        }
    }

    private void begin() {
        if (cluster.options().listsKeys() && random.nextInt(8) == 0) {
            listOrCount();
            return;
        }
        Key key = cluster.key(random.nextInt(cluster.options().keys()));
        int kind = random.nextInt(100);
        if (kind < 35) {
            if (cluster.options().sessions() && random.nextBoolean()) {
                // Only the guarantees of a session hold for this read.
                submit(new ClientOperation.Get(key, 1), (_, _) -> next());
            } else {
                read(key);
            }
            return;
        }
        OperationId id = nextId();
        if (isExpiringCache() && random.nextInt(3) == 0) {
            changeExpiry(key, id);
            return;
        }
        if (cluster.options().incrementsNumbers()
                && kind < 60
                && cluster.history().nextAmount(key) != 0) {
            add(key, id);
            return;
        }
        if (cluster.options().changesElements() && kind < 75) {
            change(key, id);
            return;
        }
        if (cluster.options().addsToHyperLogLogs() && kind < 90) {
            addToHyperLogLog(key, id);
            return;
        }
        CausalPast past = kind < 50 ? lastSeen.getOrDefault(key, CausalPast.EMPTY) : null;
        int valuesBelow =
                cluster.options().changesElements() ? 80 : cluster.options().addsToHyperLogLogs() ? 93 : 85;
        Value value = kind < valuesBelow || past != null ? value(id) : null;
        long end = end(past == null);
        boolean isExpiry = end != Lifetime.PLAIN && end != Lifetime.KEPT && random.nextBoolean();
        value = isExpiry ? null : value == null && end != Lifetime.PLAIN ? value(id) : value;
        var operation = new History.Operation(
                sequence, key, id, past == null && !isExpiry, cluster.world().nanos());
        cluster.history().add(operation);
        AttemptCount tries = random.nextInt(3) == 0 ? AttemptCount.ONLY : AttemptCount.FIRST;
        Mutation mutation = Mutation.of(value, end);
        if (cluster.options().changesParts()) {
            cluster.history().add(new History.Change(operation, mutation));
        }
        write(operation, new ClientOperation.Put(key, mutation, past, id, tries, level()), 3);
    }

    /// Sends `PERSIST`, or `EXPIRE` with a time that can outlast a restart.
    private void changeExpiry(Key key, OperationId id) {
        Mutation mutation = new Mutation.Expire(
                random.nextBoolean() ? Lifetime.ENDLESS : cluster.world().wallMillis() + 1 + random.nextLong(5_000));
        var operation =
                new History.Operation(sequence, key, id, false, cluster.world().nanos());
        cluster.history().add(operation);
        if (cluster.options().changesParts()) {
            cluster.history().add(new History.Change(operation, mutation));
        }
        write(operation, new ClientOperation.Put(key, mutation, null, id, AttemptCount.ONLY, level()), 1);
    }

    /// Changes the elements of a key. There are few element names, so that the clients' writes conflict.
    private void change(Key key, OperationId id) {
        KeyType type = typeOf(key);
        if (cluster.options().incrementsElements()
                && type == KeyType.HASH
                && random.nextInt(3) != 0
                && cluster.history().nextAmount(key) != 0) {
            addToElement(key, id);
            return;
        }
        List<Value> names = new ArrayList<>(List.of(Value.of("x"), Value.of("y"), Value.of("z")));
        names.removeIf(_ -> random.nextInt(3) != 0);
        if (names.isEmpty()) {
            names.add(Value.of("x"));
        }
        Value value = type == KeyType.SORTED_SET
                ? DumpReader.score((double) sequence)
                : type == KeyType.HASH ? value(id) : null;
        if (writesContent && random.nextInt(3) == 0) {
            writeContent(
                    key,
                    id,
                    new PutElements(
                            type,
                            names.stream()
                                    .map(name -> new PutElements.Entry(name, value))
                                    .toList()));
            return;
        }
        Mutation mutation = random.nextInt(3) == 0
                ? new RemoveElements(type, names)
                : new PutElements(
                        type,
                        names.stream()
                                .map(name -> new PutElements.Entry(name, value))
                                .toList());
        var operation =
                new History.Operation(sequence, key, id, false, cluster.world().nanos());
        cluster.history().add(operation);
        cluster.history().add(new History.Change(operation, mutation));
        write(operation, new ClientOperation.Put(key, mutation, null, id, AttemptCount.ONLY, level()), 1);
    }

    /// About half of the keys are hashes, and the others are sets. Runs with eviction also have sorted sets.
    private KeyType typeOf(Key key) {
        if (cluster.limit() == null) {
            return key.hash() % 2 == 0 ? KeyType.HASH : KeyType.SET;
        }
        List<KeyType> types = List.of(KeyType.HASH, KeyType.SET, KeyType.SORTED_SET);
        return types.get(Math.floorMod(key.hash() + cluster.ids().getFirst().bits(), types.size()));
    }

    /// Writes a collection in one step. The checkers know it as a delete and a put of the same operation.
    private void writeContent(Key key, OperationId id, PutElements elements) {
        CausalPast past = random.nextInt(3) == 0 ? lastSeen.getOrDefault(key, CausalPast.EMPTY) : null;
        var operation = new History.Operation(
                sequence, key, id, past == null, cluster.world().nanos());
        cluster.history().add(operation);
        cluster.history().add(new History.Change(operation, new Mutation.Delete()));
        cluster.history().add(new History.Change(operation, elements));
        cluster.history().judged("contentWrites");
        TreeMap<Value, Value> entries = new TreeMap<>();
        elements.entries()
                .forEach(entry -> entries.put(entry.name(), Objects.requireNonNullElse(entry.value(), Value.EMPTY)));
        var mutation = new WriteContent(new Content.Elements(elements.type(), entries), Lifetime.PLAIN);
        write(operation, new ClientOperation.Put(key, mutation, past, id, AttemptCount.ONLY, level()), 1);
    }

    private void addToElement(Key key, OperationId id) {
        long amount = cluster.history().nextAmount(key);
        var add = new AddToElement(KeyType.HASH, Value.of(random.nextBoolean() ? "x" : "y"), amount);
        var operation =
                new History.Operation(sequence, key, id, false, cluster.world().nanos());
        cluster.history().add(operation);
        cluster.history().add(new History.Change(operation, add));
        cluster.history().add(new History.Increment(operation, amount, add.element()));
        write(operation, new ClientOperation.Put(key, add, null, id, AttemptCount.ONLY, level()), 1);
    }

    /// Adds elements to a HyperLogLog. There are few elements, so that the clients' writes conflict, but enough
    /// that some are always missing.
    private void addToHyperLogLog(Key key, OperationId id) {
        List<byte[]> names = new ArrayList<>();
        for (int left = random.nextInt(3) == 0 ? 2 : 1; left > 0; left--) {
            names.add(AdditionsAreCounted.nameOf(random.nextInt(AdditionsAreCounted.NAMES)));
        }
        Mutation mutation = new HyperLogLogAdd(HyperLogLog.ofElements(names));
        var operation =
                new History.Operation(sequence, key, id, false, cluster.world().nanos());
        cluster.history().add(operation);
        cluster.history().add(new History.Change(operation, mutation));
        write(operation, new ClientOperation.Put(key, mutation, null, id, AttemptCount.ONLY, level()), 1);
    }

    /// Returns a value to write. Sometimes this is an encoded HyperLogLog, so that later additions can succeed.
    private Value value(OperationId id) {
        if (cluster.options().addsToHyperLogLogs() && random.nextInt(4) == 0) {
            return Value.ofOwned(RedisForm.write(HyperLogLog.EMPTY));
        }
        return Value.of(
                cluster.options().incrementsNumbers() || cluster.options().incrementsElements() ? "0" : id.toString());
    }

    private void add(Key key, OperationId id) {
        var operation =
                new History.Operation(sequence, key, id, false, cluster.world().nanos());
        long amount = cluster.history().nextAmount(key);
        cluster.history().add(operation);
        cluster.history().add(new History.Increment(operation, amount, null));
        write(operation, new ClientOperation.Put(key, new CounterAdd(amount), null, id, AttemptCount.ONLY, level()), 1);
    }

    /// Returns the expiry for a value or for an expire command. Usually there is none.
    private long end(boolean plain) {
        if (!cluster.options().setsExpiries()
                || !plain
                || (random.nextInt(3) != 0
                        && !cluster.options().incrementsNumbers()
                        && !cluster.options().changesParts())) {
            return Lifetime.PLAIN;
        }
        int kind = random.nextInt(8);
        if (kind < 2) {
            return kind == 0 ? Lifetime.KEPT : Lifetime.ENDLESS;
        }
        return cluster.world().wallMillis()
                + 1
                + random.nextLong(
                        cluster.options().incrementsNumbers()
                                ? 60
                                : cluster.options().changesParts() ? 300 : 3_000);
    }

    /// Returns the quorum for a request: sometimes all replicas, otherwise the namespace's default.
    private int level() {
        return cluster.options().asksAllSometimes() && random.nextInt(6) == 0
                ? cluster.options().replicas()
                : 0;
    }

    /// Requests one page or one count. During faults, the only guarantee is that a page is in order.
    private void listOrCount() {
        int partition = random.nextInt(cluster.options().partitions());
        if (random.nextBoolean()) {
            submit(new ClientOperation.Count(partition), (_, _) -> next());
            return;
        }
        var page = new ClientOperation.List(partition, random.nextLong(), 1 + random.nextInt(3), 0);
        long began = cluster.world().nanos();
        submit(page, (outcome, _) -> {
            if (outcome instanceof Outcome.Listed listed) {
                cluster.history().note(new Fact.Page(page, listed, began));
            }
            next();
        });
    }

    private void read(Key key) {
        var operation = new History.Operation(
                ++sequence, key, null, true, cluster.world().nanos());
        cluster.history().add(operation);
        var get = new ClientOperation.Get(key, level());
        // If replicas differ, a read makes the merged object durable on W replicas before it replies.
        int needed = Math.max(
                cluster.options().writeQuorum(),
                get.readQuorum() > 0 ? get.readQuorum() : cluster.options().readQuorum());
        submit(get, (outcome, owes) -> {
            operation.end(outcome, cluster.world().nanos());
            noteTry(operation, outcome, owes.test(needed));
            if (outcome instanceof Outcome.Read(var object)) {
                lastSeen.put(key, object.past());
            }
            next();
        });
    }

    private void noteTold(History.Operation operation, ClientOperation.Put put, Outcome outcome) {
        // While the first replica of a key changes, two replicas may execute the key's writes.
        if (outcome instanceof Outcome.Written written
                && put.replyDependsOnOrder()
                && cluster.isCalm(operation.startNanos(), cluster.world().nanos())) {
            cluster.history().note(new Fact.Told(operation, put, written));
        }
    }

    private void write(History.Operation operation, ClientOperation.Put put, int triesLeft) {
        write(operation, put, triesLeft, this::next);
    }

    private void write(History.Operation operation, ClientOperation.Put put, int triesLeft, Runnable then) {
        cluster.history().note(new Fact.Sent(operation, put));
        int needed =
                put.writeQuorum() > 0 ? put.writeQuorum() : cluster.options().writeQuorum();
        submit(put, (outcome, owes) -> {
            if (put.tries() != AttemptCount.AGAIN) {
                noteTry(operation, outcome, owes.test(needed));
            }
            if (outcome instanceof Outcome.Failed(var failure)
                    && failure == Failure.UNKNOWN
                    && put.tries() != AttemptCount.ONLY
                    && triesLeft > 1
                    && random.nextBoolean()) {
                operation.repeat();
                write(operation, put.afterForwarding(), triesLeft - 1, then);
                return;
            }
            if (losesReply(put, outcome)) {
                operation.repeat();
                cluster.history().judged("lateRetries");
                cluster.world()
                        .after(
                                random.nextLong(LATE_RETRY_NANOS_MAX),
                                () -> write(operation, put.afterForwarding(), 1, () -> {}));
                then.run();
                return;
            }
            operation.end(outcome, cluster.world().nanos());
            noteTold(operation, put, outcome);
            noteDisks(operation, needed);
            then.run();
        });
    }

    /// Returns whether the client misses the reply to a first attempt, goes on, and retries much later.
    private boolean losesReply(ClientOperation.Put put, Outcome outcome) {
        return cluster.world().retriesLate()
                && put.tries() == AttemptCount.FIRST
                && outcome instanceof Outcome.Written
                && cluster.world().nanos() + LATE_RETRY_NANOS_MAX < Simulation.LAST_REQUEST_NANOS
                && random.nextBoolean();
    }

    private void noteTry(History.Operation operation, Outcome outcome, boolean isOwed) {
        boolean isCrowded = cluster.conditions().isCrowded(cluster.options().inFlightMax(), operation.startNanos());
        cluster.history().note(new Fact.Try(operation, outcome, isOwed, isCrowded));
    }

    private void noteDisks(History.Operation write, int writeQuorum) {
        List<VersionVector> known = new ArrayList<>();
        int lost = 0;
        for (SimNode node : nodes) {
            if (!cluster.mayHold(node.id(), write.key())) {
                continue;
            }
            if (node.hasLostData() || node.isOldCopy()) {
                lost++;
            } else {
                VersionVector purged = cluster.history()
                        .purgedBefore(write.key(), cluster.world().nanos());
                known.add(node.disk().object(write.key()).context().merge(purged));
            }
        }
        // A fallback node keeps a write until a write quorum of replicas holds it.
        int needed = cluster.options().sloppy()
                ? Math.min(writeQuorum, cluster.options().writeQuorum())
                : writeQuorum;
        cluster.history().note(new Fact.Disks(write, needed, known, lost));
    }

    /// Receives an outcome, and a function that says whether a quorum of a given size was reachable for the
    /// operation.
    private interface Taker {
        void accept(Outcome outcome, IntPredicate owes);
    }

    /// Submits an operation through a random running node. If no reply arrives, the client times out and the
    /// outcome is unknown.
    private void submit(ClientOperation operation, Taker whenDone) {
        int at = random.nextInt(nodes.size());
        SimNode node = nodes.get(at);
        ClientOperation sent = inSession(operation);
        long began = cluster.world().nanos();
        boolean[] answered = new boolean[1];
        Consumer<@Nullable Outcome> once = outcome -> {
            if (!answered[0]) {
                answered[0] = true;
                noteSession(operation, outcome, began);
                whenDone.accept(
                        outcome == null ? new Outcome.Failed(Failure.UNKNOWN) : outcome,
                        needed -> isOwed(at, operation, needed, began));
            }
        };
        if (node.isAlive()) {
            node.submit(sent, TIMEOUT_MILLIS, once);
        }
        cluster.world().after(2 * TIMEOUT_MILLIS * World.MILLI, () -> once.accept(null));
    }

    private ClientOperation inSession(ClientOperation operation) {
        if (!cluster.options().sessions() || !(operation instanceof ClientOperation.OfKey ofKey)) {
            return operation;
        }
        int partition = cluster.partitionMap().partitions().of(ofKey.key());
        return new ClientOperation.InSession(ofKey, session.getOrDefault(partition, VersionVector.EMPTY));
    }

    private void noteSession(ClientOperation operation, @Nullable Outcome outcome, long began) {
        VersionVector shown = outcome instanceof Outcome.Read(var object)
                ? object.context()
                : outcome instanceof Outcome.Written written ? written.past().context() : null;
        if (cluster.options().sessions() && shown != null && operation instanceof ClientOperation.OfKey ofKey) {
            session.merge(cluster.partitionMap().partitions().of(ofKey.key()), shown, VersionVector::merge);
            cluster.history()
                    .note(new Fact.Shown(
                            origin, ofKey.key(), shown, began, cluster.world().nanos()));
        }
    }

    private boolean isOwed(int at, ClientOperation operation, int needed, long began) {
        return cluster.options().isTimely()
                && !cluster.options().sessions()
                && operation instanceof ClientOperation.OfKey ofKey
                && isOwedWhileMoving(at, began)
                && isOwedByFirstReplica(ofKey, needed, began)
                && cluster.conditions()
                        .owes(new Conditions.Request(
                                at,
                                cluster.replicasOf(ofKey.key()),
                                needed,
                                operation instanceof ClientOperation.Put,
                                began,
                                cluster.world().nanos()));
    }

    /// A write whose reply depends on the order is executed by the first replica. If it needs more than
    /// itself and the client's node, it must know which replicas it reaches, or its write cannot finish.
    private boolean isOwedByFirstReplica(ClientOperation.OfKey operation, int needed, long began) {
        return !operation.replyDependsOnOrder()
                || needed <= 2
                || cluster.conditions()
                        .areLinksSteady(
                                cluster.replicasOf(operation.key()),
                                began,
                                cluster.world().nanos());
    }

    /// Returns whether filled replicas must do without their clocks. Seeds with [PinnedSeed#byClock] are exempt.
    private boolean ignoresClocks() {
        return cluster.copiesAllOperations()
                && (cluster.world().retriesLate() || cluster.safeguards().has(Safeguard.COPY_OPERATIONS));
    }

    /// Returns whether a request must succeed in a run with moves. The replicas of a key change, so all nodes must
    /// be healthy. Clocks must be correct too, unless a node that joins copies all operation ids instead of
    /// estimating them by its clock. A node that was declared lost need not serve any request.
    private boolean isOwedWhileMoving(int at, long began) {
        SimEpochs epochs = cluster.epochs();
        return epochs == null
                || ((!cluster.options().clocksWrong() || ignoresClocks())
                        && !epochs.lostNanos().containsKey(cluster.ids().get(at))
                        && cluster.conditions().areGood(began, cluster.world().nanos()));
    }
}
