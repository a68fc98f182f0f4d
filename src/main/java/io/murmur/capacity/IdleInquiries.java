package io.murmur.capacity;

import io.murmur.capacity.CapacityMessage.IdleReply;
import io.murmur.capacity.CapacityMessage.IdleRequest;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Finds the idle time of a key for `OBJECT IDLETIME`, by asking all reachable replicas. One replica is not enough,
/// because it may have restarted or missed a read. Runs on the thread that ticks the [NodeCapacities].
public final class IdleInquiries {

    /// After this time, the replies that have arrived decide.
    private static final long TIMEOUT_MILLIS = 1_000;

    private static final class Inquiry {
        final Consumer<IdleTime> receiver;
        final List<NodeId> awaited;
        final long deadlineMillis;
        IdleTime known;

        Inquiry(Consumer<IdleTime> receiver, List<NodeId> awaited, long deadlineMillis, IdleTime known) {
            this.receiver = receiver;
            this.awaited = new ArrayList<>(awaited);
            this.deadlineMillis = deadlineMillis;
            this.known = known;
        }
    }

    private final NodeCapacities capacities;
    private final LongSupplier clockMillis;
    /// The open inquiries by id, oldest first.
    private final SequencedMap<Long, Inquiry> open = new LinkedHashMap<>();

    private long nextId;

    /// @param firstId a random number, so that a reply to an earlier process of this node matches no inquiry
    public IdleInquiries(NodeCapacities capacities, LongSupplier clockMillis, long firstId) {
        this.capacities = capacities;
        this.clockMillis = clockMillis;
        this.nextId = firstId;
    }

    /// Starts an inquiry. `receiver` is called once with its result.
    public void start(Key key, Consumer<IdleTime> receiver, BiConsumer<NodeId, CapacityMessage> send) {
        List<NodeId> holders = capacities.holdersOf(key);
        if (holders.isEmpty()) {
            receiver.accept(localTimeOf(key));
            return;
        }
        IdleRequest request = new IdleRequest(nextId++, key);
        open.put(
                request.id(),
                new Inquiry(receiver, holders, clockMillis.getAsLong() + TIMEOUT_MILLIS, localTimeOf(key)));
        holders.forEach(node -> send.accept(node, request));
    }

    public IdleReply answer(IdleRequest request) {
        return new IdleReply(request.id(), localTimeOf(request.key()));
    }

    public void receive(NodeId from, IdleReply reply) {
        Inquiry inquiry = open.get(reply.id());
        if (inquiry == null) {
            return;
        }
        inquiry.known = inquiry.known.merge(reply.time());
        inquiry.awaited.remove(from);
        if (inquiry.awaited.isEmpty()) {
            open.remove(reply.id());
            inquiry.receiver.accept(inquiry.known);
        }
    }

    /// Ends the inquiries that have timed out.
    public void tick() {
        while (!open.isEmpty() && open.firstEntry().getValue().deadlineMillis <= clockMillis.getAsLong()) {
            Inquiry inquiry = open.pollFirstEntry().getValue();
            inquiry.receiver.accept(inquiry.known);
        }
    }

    private IdleTime localTimeOf(Key key) {
        return Objects.requireNonNullElse(capacities.idleTime(key), IdleTime.UNKNOWN);
    }
}
