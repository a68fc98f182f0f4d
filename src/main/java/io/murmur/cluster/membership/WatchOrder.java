package io.murmur.cluster.membership;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Chooses the members that an idle node watches, and the order in which it probes the others.
///
/// All members form one ring, in which the zones alternate as far as their sizes allow. A node watches its neighbours
/// there. They watch it too, so one heartbeat in each direction serves both. If a zone fails, each of its members
/// normally has a neighbour that survives.
final class WatchOrder {

    private record Place(double position, FormedCluster.Member member) {}

    /// The other members, beginning after this node.
    private final List<NodeId> ring;

    /// The other members, in an order that differs from node to node. That makes gossip spread as if at random.
    private final List<NodeId> rotation;

    private int rotationIndex;

    WatchOrder(NodeId self, List<FormedCluster.Member> members) {
        Map<String, List<FormedCluster.Member>> zones = members.stream()
                .collect(Collectors.groupingBy(FormedCluster.Member::zone, TreeMap::new, Collectors.toList()));
        List<Place> places = new ArrayList<>();
        for (List<FormedCluster.Member> zone : zones.values()) {
            for (int i = 0; i < zone.size(); i++) {
                places.add(new Place((i + 0.5) / zone.size(), zone.get(i)));
            }
        }
        places.sort(Comparator.comparingDouble(Place::position));
        ring = new ArrayList<>(
                places.stream().map(place -> place.member().node()).toList());
        Collections.rotate(ring, -ring.indexOf(self));
        ring.removeFirst();
        rotation = new ArrayList<>(ring);
        byte[] ownId = new BytesWriter(Long.BYTES).i64(self.bits()).toByteArray();
        rotation.sort(Comparator.comparingLong(node -> XxHash64.hash(ownId, 0, ownId.length, node.bits())));
    }

    /// Returns the nearest reachable members in the ring, half of them on each side.
    Set<NodeId> neighbours(int count, Predicate<NodeId> isReachable) {
        Set<NodeId> neighbours = new TreeSet<>();
        ring.stream().filter(isReachable).limit(count - count / 2).forEach(neighbours::add);
        ring.reversed().stream().filter(isReachable).limit(count / 2).forEach(neighbours::add);
        return neighbours;
    }

    /// Returns up to `count` eligible members, continuing after those of the last call.
    List<NodeId> nextInTurn(int count, Predicate<NodeId> isEligible) {
        List<NodeId> chosen = new ArrayList<>();
        for (int left = rotation.size(); left > 0 && chosen.size() < count; left--) {
            rotationIndex = (rotationIndex + 1) % rotation.size();
            if (isEligible.test(rotation.get(rotationIndex))) {
                chosen.add(rotation.get(rotationIndex));
            }
        }
        return chosen;
    }
}
