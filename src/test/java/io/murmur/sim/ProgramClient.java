package io.murmur.sim;

import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.sim.execution.AccessLog;
import io.murmur.sim.execution.Batch;
import io.murmur.sim.execution.Call;
import io.murmur.sim.execution.Workload;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// A simulated client that sends commands, transactions and scripts, mixed with plain reads and writes of the same
/// keys. It sends one at a time, mostly through the same node as before, and retries nothing.
final class ProgramClient {

    private static final long TIMEOUT_MILLIS = 1500;

    /// Clients often start at a multiple of this time, so that their calls overlap.
    private static final long BEAT_NANOS = 100 * World.MILLI;

    private final SimCluster cluster;
    private final World world;
    private final List<SimNode> nodes;
    private final Workload workload;
    private final AccessLog log;
    private final int number;
    private final SplittableRandom random;
    private VersionVector session = VersionVector.EMPTY;
    private int left;
    private int node;
    private long sequence;

    ProgramClient(SimCluster cluster, List<SimNode> nodes, AccessLog log, int number) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.nodes = nodes;
        this.workload = Objects.requireNonNull(cluster.workload());
        this.log = log;
        this.number = number;
        this.random = world.stream();
        this.left = cluster.options().operationsPerClient();
        this.node = random.nextInt(nodes.size());
    }

    void next() {
        if (left-- <= 0 || world.nanos() > Simulation.LAST_REQUEST_NANOS) {
            return;
        }
        // A long pause lets keys expire and be purged.
        long pause = switch (random.nextInt(20)) {
            case 0 -> random.nextLong(2000 * World.MILLI);
            case 1, 2, 3, 4, 5 -> random.nextLong(World.MILLI);
            default -> (1 + random.nextInt(2)) * BEAT_NANOS - world.nanos() % BEAT_NANOS;
        };
        world.after(pause, this::begin);
    }

    private void begin() {
        node = random.nextInt(4) == 0 || !nodes.get(node).isAlive() ? random.nextInt(nodes.size()) : node;
        if (!nodes.get(node).isAlive()) {
            next();
        } else if (random.nextInt(4) == 0) {
            read(cluster.key(random.nextInt(cluster.options().keys())));
        } else {
            write(workload.nextBatch());
        }
    }

    private void read(Key key) {
        var operation = new History.Operation(++sequence, key, null, true, world.nanos());
        cluster.history().add(operation);
        // A plain read of a large collection, as for `EXISTS`, repairs only its head.
        boolean readsRows = nodes.get(node).usesRows() && random.nextInt(4) != 0;
        submit(readsRows ? SimContent.queryOf(key, 0) : new ClientOperation.Get(key, 0), operation, outcome -> {
            StoredObject object = SimContent.objectOf(outcome);
            if (outcome instanceof Outcome.Executed) {
                cluster.history().judged("rows.reads");
            }
            if (object != null && (readsRows || !object.hasRows())) {
                session = session.merge(
                        outcome instanceof Outcome.Executed executed ? executed.context() : object.context());
                log.addRead(callOf(operation, Call.Kind.PLAIN, true, "read " + object), key, object);
            }
        });
    }

    private void write(Batch batch) {
        var id = new OperationId(number, OperationId.firstSequenceAt(world.wallMillis()) | ++sequence);
        ClientOperation.OfKey request = batch.toOperation(id);
        var operation = new History.Operation(sequence, request.key(), id, true, world.nanos());
        Call.Kind kind = batch.isPlain() ? Call.Kind.PLAIN : Call.Kind.EXECUTED;
        submit(request, operation, outcome -> {
            if (outcome instanceof Outcome.Executed(var result, var context, _)) {
                session = session.merge(context);
                Reply reply = ProgramResult.decode(result).reply();
                log.addExecuted(callOf(operation, kind, true, batch + " -> " + textOf(reply)), batch, reply);
            } else if (outcome instanceof Outcome.Written written) {
                session = session.merge(written.past().context());
                log.addWithoutReply(callOf(operation, kind, true, batch.toString()), batch);
            } else if (outcome.equals(new Outcome.Failed(Failure.UNKNOWN))) {
                log.addWithoutReply(callOf(operation, kind, false, batch + " -> UNKNOWN"), batch);
            } else {
                cluster.history().judged("calls.refused");
            }
        });
    }

    private static String textOf(Reply reply) {
        if (reply instanceof Reply.Array(var elements)) {
            return elements.stream().map(ProgramClient::textOf).toList().toString();
        }
        return reply instanceof Reply.Bulk bulk ? new String(bulk.bytes(), StandardCharsets.UTF_8) : reply.toString();
    }

    private Call callOf(History.Operation operation, Call.Kind kind, boolean isAcknowledged, String text) {
        int replica = cluster.replicasOf(operation.key()).contains(node) ? node : Call.NO_REPLICA;
        return new Call(number, replica, kind, operation.startNanos(), operation.endNanos(), isAcknowledged, text);
    }

    /// Submits a request. If no reply arrives, the client times out and the outcome is unknown.
    private void submit(ClientOperation.OfKey request, History.Operation operation, Consumer<Outcome> whenDone) {
        Consumer<Outcome> once = outcome -> {
            if (!operation.hasEnded()) {
                operation.end(outcome, world.nanos());
                noteTry(operation, outcome);
                whenDone.accept(outcome);
                next();
            }
        };
        ClientOperation sent = cluster.options().sessions() ? new ClientOperation.InSession(request, session) : request;
        nodes.get(node).submit(sent, TIMEOUT_MILLIS, once);
        world.after(2 * TIMEOUT_MILLIS * World.MILLI, () -> once.accept(new Outcome.Failed(Failure.UNKNOWN)));
    }

    /// A request must succeed while all nodes are healthy. The exceptions are those of [SimClient].
    private void noteTry(History.Operation operation, Outcome outcome) {
        boolean isOwed = cluster.isCalm(operation.startNanos(), operation.endNanos())
                && !cluster.options().sessions()
                && (cluster.epochs() == null
                        || (!cluster.options().clocksWrong()
                                && cluster.epochs().lostNanos().isEmpty()));
        boolean isCrowded = cluster.conditions().isCrowded(cluster.options().inFlightMax(), operation.startNanos());
        cluster.history().note(new Fact.Try(operation, outcome, isOwed, isCrowded));
    }
}
