package io.murmur.capacity;

import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Carries the reads of one leaderless namespace to the linked regions. An eviction deletes a key in all regions, so
/// each region must know the uses of all. Writes count as uses where they arrive. Not thread-safe.
///
/// The client's node passes a read to the gateway of its partition. The gateway drops it unless it is the key's first
/// in the current [ReadRound], and sends it to the gateway of each linked region. During a cut it keeps the latest
/// reads, because the other region would otherwise take the keys in use for the coldest ones when the link returns.
final class ReadCrossing {

    /// The number of reads that wait for one region. Beyond it, the oldest are dropped.
    private static final int WAITING_MAX = 1 << 16;

    private final String name;
    private final NamespaceAccounts namespace;
    private final @Nullable ReadRound[] rounds = new ReadRound[Key.DATABASES];
    private final Map<NodeId, List<Long>> forOwnGateways = new TreeMap<>();
    private final Map<String, SequencedSet<Long>> waiting = new TreeMap<>();
    private Gateways gateways = Gateways.NONE;
    private boolean hasReads;

    ReadCrossing(String name, NamespaceAccounts namespace) {
        this.name = name;
        this.namespace = namespace;
    }

    /// Takes the current gateways, and ends the rounds that are over.
    void update(Gateways next, long nowMillis) {
        // Messages may have been lost with a gateway or a link, and a restarted node has forgotten all uses.
        if (!next.equals(gateways)) {
            Arrays.fill(rounds, null);
            waiting.keySet().retainAll(next.linked().keySet());
            next.linked().keySet().forEach(region -> waiting.putIfAbsent(region, new LinkedHashSet<>()));
            gateways = next;
        }
        for (int database = 0; database < Key.DATABASES; database++) {
            ReadRound round = rounds[database];
            if (round != null && round.isOver(namespace.policy(database), nowMillis)) {
                rounds[database] = null;
            }
        }
    }

    /// Takes a read of this node's clients.
    void addOwn(long read, long nowMillis) {
        NodeId gateway = waiting.isEmpty() ? null : gateways.own().get(UnsentReads.partitionOf(read));
        if (gateway != null && gateway.equals(gateways.self())) {
            addAsGateway(read, nowMillis);
        } else if (gateway != null) {
            forOwnGateways.computeIfAbsent(gateway, _ -> new ArrayList<>()).add(read);
        }
    }

    /// Takes a read of any client in this region.
    void addAsGateway(long read, long nowMillis) {
        hasReads = true;
        long use = UnsentReads.useOf(read);
        int database = UnsentReads.databaseOf(use);
        ReadRound round = rounds[database];
        if (round == null) {
            round = new ReadRound(
                    namespace.policy(database), namespace.account(database).ownKeys(), nowMillis);
            rounds[database] = round;
        }
        if (round.add(UnsentReads.identityOf(use))) {
            for (SequencedSet<Long> reads : waiting.values()) {
                reads.addLast(read);
                if (reads.size() > WAITING_MAX) {
                    reads.removeFirst();
                }
            }
        }
    }

    /// Sends the reads whose next gateway is reachable.
    ///
    /// @return whether clients have read since the last call, so that the next one should come soon
    boolean flush(BiConsumer<NodeId, LinkedReads> send) {
        sendAll(forOwnGateways, false, send);
        forOwnGateways.clear();
        waiting.forEach((region, reads) -> {
            Map<Integer, NodeId> remote = gateways.linked().getOrDefault(region, Gateways.NONE.own());
            if (!remote.isEmpty()) {
                Map<NodeId, List<Long>> byGateway = new TreeMap<>();
                reads.removeIf(read -> {
                    NodeId gateway = remote.get(UnsentReads.partitionOf(read));
                    return gateway != null
                            && byGateway
                                    .computeIfAbsent(gateway, _ -> new ArrayList<>())
                                    .add(read);
                });
                sendAll(byGateway, true, send);
            }
        });
        boolean hadReads = hasReads;
        hasReads = false;
        return hadReads;
    }

    private void sendAll(Map<NodeId, List<Long>> byGateway, boolean crosses, BiConsumer<NodeId, LinkedReads> send) {
        byGateway.forEach((gateway, reads) -> {
            for (int from = 0; from < reads.size(); from += LinkedReads.READS_MAX) {
                int to = Math.min(reads.size(), from + LinkedReads.READS_MAX);
                send.accept(gateway, new LinkedReads(name, crosses, reads.subList(from, to)));
            }
        });
    }
}
