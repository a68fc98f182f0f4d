package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.Delay;
import io.murmur.cluster.gossip.message.Report;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;

/// The smoothed round trip times to other nodes, measured with the first reply of each exchange. At most
/// [Report#DELAYS_MAX] nodes are tracked. Mutable, and owned by one [GossipMachine].
final class RoundTrips {

    /// The maximum number of exchanges that are remembered while their reply is pending.
    private static final int PENDING_MAX = 64;

    private static final long NANOS_PER_MICRO = 1_000;
    /// The smoothing divisor for a sample above the current value, which has a weight of 1/8 as in TCP (RFC 6298,
    /// section 2). A lower sample has a weight of 1/2, because queues can make a round trip longer but nothing
    /// makes it shorter.
    private static final int RISING_DIVISOR = 8;

    private static final int FALLING_DIVISOR = 2;

    private record PendingExchange(NodeId peer, long nanos) {}

    private final LinkedHashMap<Long, PendingExchange> pending = new LinkedHashMap<>();
    private final TreeMap<NodeId, Long> smoothedMicros = new TreeMap<>();

    void onExchangeOpened(long correlation, NodeId peer, Now now) {
        pending.put(correlation, new PendingExchange(peer, now.nanos()));
        if (pending.size() > PENDING_MAX) {
            pending.pollFirstEntry();
        }
    }

    void onReply(long correlation, NodeId from, Now now) {
        PendingExchange exchange = pending.get(correlation);
        if (exchange == null || !exchange.peer.equals(from)) {
            return;
        }
        pending.remove(correlation);
        long micros = (now.nanos() - exchange.nanos) / NANOS_PER_MICRO;
        Long previousMicros = smoothedMicros.get(from);
        if (previousMicros != null) {
            smoothedMicros.put(
                    from,
                    previousMicros
                            + (micros - previousMicros) / (micros < previousMicros ? FALLING_DIVISOR : RISING_DIVISOR));
        } else if (smoothedMicros.size() < Report.DELAYS_MAX) {
            smoothedMicros.put(from, micros);
        }
    }

    void retainOnly(Members members) {
        smoothedMicros.keySet().removeIf(node -> !members.contains(node));
    }

    /// Returns the round trip times, sorted by node.
    List<Delay> delays() {
        List<Delay> delays = new ArrayList<>(smoothedMicros.size());
        smoothedMicros.forEach((peer, micros) -> delays.add(new Delay(peer, micros)));
        return delays;
    }
}
