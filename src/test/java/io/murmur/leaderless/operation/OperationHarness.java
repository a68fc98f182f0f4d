package io.murmur.leaderless.operation;

import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Distances;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.ReadRequest;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.Voters;
import io.murmur.machine.trace.OperationTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// A test harness for the state machine of one request. It provides three replicas with this node first, a client
/// timeout of 1000 ms, a manual clock, and a sink that records outputs.
final class OperationHarness {

    static final NodeId A = new NodeId(0xA);
    static final NodeId B = new NodeId(0xB);
    static final NodeId C = new NodeId(0xC);
    static final Key KEY = Key.of("k");
    static final long CORRELATION = 0x50;
    static final long TICKET = 33;
    static final ReplicationLimits LIMITS = new ReplicationLimits(4, 20, 200, 60, 100, 3, 100, 1_000);
    static final CoordinatorSettings SETTINGS = new CoordinatorSettings(LIMITS, Safeguards.ALL);

    private final RecordedOutputs<Outcome> out = new RecordedOutputs<>();
    private final Target target;
    private @Nullable RequestMachine machine;
    private long millis;
    private long wallMillis;

    OperationHarness() {
        this(List.of());
    }

    /// @param fallbacks those of the three nodes that are fallback nodes
    OperationHarness(List<NodeId> fallbacks) {
        target = new Target(A, 5, 7, Voters.of(List.of(A, B, C)), fallbacks, false, CORRELATION, Distances.NEAR);
    }

    /// Returns a read at these replicas, with no preferred replica, while one of them is unreachable.
    static ReadRequest read(Level level, ReadRepair repair, VersionVector seen) {
        return new ReadRequest(KEY, level, repair, List.of(A, B, C), false, seen);
    }

    Target target() {
        return target;
    }

    static Ticket ticket() {
        return new Ticket(null, TICKET, new Now(0, 0).nanosAfterMillis(1000), trace());
    }

    static OperationTrace trace() {
        return new OperationTrace(A, 0, false);
    }

    static Routing routing(int phase) {
        return new Routing(CORRELATION | phase, 5, 7);
    }

    static Dot dot(NodeId node, long counter) {
        return new Dot(new ActorId(node, 1), counter);
    }

    /// Returns an object with one sibling and no other history.
    static StoredObject object(NodeId node, long counter, String value) {
        Dot dot = dot(node, counter);
        return StoredObject.of(VersionVector.of(dot), List.of(sibling(dot, value)));
    }

    static Sibling sibling(Dot dot, String value) {
        return new Sibling(dot, 1000 + dot.counter(), operation(dot.counter()), Value.of(value));
    }

    static OperationId operation(long sequence) {
        return new OperationId(9, sequence);
    }

    /// Starts the machine `started`.
    List<Output<Outcome>> begin(RequestMachine started) {
        machine = started;
        started.begin(now(), out);
        return out.drain();
    }

    List<Output<Outcome>> reply(NodeId from, ReplicaReply reply) {
        if (!machine().isDone()) {
            machine().onReply(from, reply, now(), out);
        }
        return out.drain();
    }

    /// Advances the clock and sends the machine one tick.
    List<Output<Outcome>> afterMillis(long passed) {
        millis += passed;
        machine().advance(_ -> true, now(), out);
        return out.drain();
    }

    List<Output<Outcome>> forwarded(NodeId from, Outcome outcome) {
        ((ForwardMachine) machine()).onResult(from, outcome, false, now(), out);
        return out.drain();
    }

    boolean isDone() {
        return machine().isDone();
    }

    private RequestMachine machine() {
        if (machine == null) {
            throw new AssertionError("no machine has begun");
        }
        return machine;
    }

    Now now() {
        return new Now(millis * 1_000_000, wallMillis);
    }

    void setWallMillis(long time) {
        wallMillis = time;
    }

    static Output<Outcome> sent(NodeId to, Message message) {
        return new Output.Send<>(to, message);
    }

    /// Returns the output for a request whose reply is awaited.
    static Output<Outcome> asked(NodeId to, Message message, int waitsMillis) {
        return new Output.Send<>(to, message, waitsMillis);
    }

    static Output<Outcome> answered(Outcome outcome) {
        return new Output.Answer<>(TICKET, outcome);
    }

    static Output<Outcome> failed(Failure failure) {
        return answered(new Outcome.Failed(failure));
    }

    /// Returns the receivers of the outputs, in order.
    static List<NodeId> receivers(List<Output<Outcome>> outputs) {
        List<NodeId> receivers = new ArrayList<>();
        for (Output<Outcome> output : outputs) {
            if (output instanceof Output.Send<Outcome>(var to, _, _)) {
                receivers.add(to);
            }
        }
        return receivers;
    }

    static ReplicaReply stored(int phase) {
        return new ReplicaReply.Stored(CORRELATION | phase);
    }

    static ReplicaRequest merge(int phase, StoredObject object, Dot... applied) {
        return new ReplicaRequest.Merge(routing(phase), KEY, object, List.of(applied));
    }

    /// Reports which start of each node's process is currently heard. Tests can make nodes silent or restart them.
    static final class Listening implements ToLongFunction<NodeId> {

        final Set<NodeId> silent = new TreeSet<>();
        long starts = 1;

        @Override
        public long applyAsLong(NodeId node) {
            return silent.contains(node) ? ClusterState.SILENT : starts;
        }
    }
}
