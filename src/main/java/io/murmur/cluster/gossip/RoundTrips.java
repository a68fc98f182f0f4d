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
    private static final int OPEN_MAX = 64;

    private static final long NANOS_PER_MICRO = 1_000;
    /// The smoothing divisor for a sample above the current value, which has a weight of 1/8 as in TCP (RFC 6298,
    /// section 2). A lower sample has a weight of 1/2, because queues can make a round trip longer but nothing
    /// makes it shorter.
    private static final int RISING = 8;

    private static final int FALLING = 2;

    private record Open(NodeId peer, long nanos) {}

    private final LinkedHashMap<Long, Open> open = new LinkedHashMap<>();
    private final TreeMap<NodeId, Long> smoothed = new TreeMap<>();

    void opened(long correlation, NodeId peer, Now now) {
        open.put(correlation, new Open(peer, now.nanos()));
        if (open.size() > OPEN_MAX) {
            open.pollFirstEntry();
        }
    }

    void answered(long correlation, NodeId from, Now now) {
        Open first = open.get(correlation);
        if (first == null || !first.peer.equals(from)) {
            return;
        }
        open.remove(correlation);
        long micros = (now.nanos() - first.nanos) / NANOS_PER_MICRO;
        Long before = smoothed.get(from);
        if (before != null) {
            smoothed.put(from, before + (micros - before) / (micros < before ? FALLING : RISING));
        } else if (smoothed.size() < Report.DELAYS_MAX) {
            smoothed.put(from, micros);
        }
    }

    void keep(Members members) {
        smoothed.keySet().removeIf(node -> !members.contains(node));
    }

    /// Returns the round trip times, sorted by node.
    List<Delay> delays() {
        List<Delay> delays = new ArrayList<>(smoothed.size());
        smoothed.forEach((peer, micros) -> delays.add(new Delay(peer, micros)));
        return delays;
    }
}
