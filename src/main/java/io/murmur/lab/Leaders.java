package io.murmur.lab;

import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.machine.Key;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Where the Raft leaders or Paxos proposers of one protocol were at one moment. Locations are identified by their
/// index.
///
/// @param groups the groups in the order of their partitions; one for `raft`, and none for a leaderless protocol
public record Leaders(List<Inspector.Leadership> groups) {

    private static final long SETTLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(90);
    private static final long POLL_MILLIS = 500;

    public Leaders {
        groups = List.copyOf(groups);
    }

    /// Asks the first node where the leaders are.
    public static Leaders find(Testbed testbed, Protocol protocol) throws IOException, InterruptedException {
        List<Inspector.Leadership> groups = new ArrayList<>();
        for (Item item : oneItemPerGroup(testbed, protocol)) {
            groups.add(testbed.inspector().leadership(0, item.key()));
        }
        return new Leaders(groups);
    }

    private static List<Item> oneItemPerGroup(Testbed testbed, Protocol protocol) {
        int groupCount = protocol.isLeaderless() ? 0 : protocol == Protocol.RAFT ? 1 : Testbed.PARTITIONS.count();
        return IntStream.range(0, groupCount)
                .mapToObj(partition -> testbed.item(protocol, "leader", partition))
                .toList();
    }

    /// Waits until the cluster has moved all leaders of these protocols to the best locations, for at most 90 s. The
    /// groups must have been used before, because an unused group elects no leader.
    ///
    /// @return whether the leaders have arrived
    public static boolean awaitSettled(Testbed testbed, List<Protocol> protocols)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + SETTLE_TIMEOUT_NANOS;
        List<Integer> best = new Prediction(testbed.network()).bestLeaders();
        for (Protocol protocol : protocols) {
            while (!find(testbed, protocol).isSettledAt(best)) {
                testbed.requireRunning();
                if (System.nanoTime() - deadline > 0) {
                    return false;
                }
                Pause.millis(POLL_MILLIS);
            }
        }
        return true;
    }

    /// Returns whether each group is led by its preferred node, and that node is at one of the `best` locations.
    boolean isSettledAt(List<Integer> best) {
        return groups.stream().allMatch(group -> group.leader() == group.preferred() && best.contains(group.leader()));
    }

    /// Returns the leader of a key's group. If the group had no leader, returns the node that it prefers.
    int of(String key) {
        Inspector.Leadership group = groups.get(groups.size() == 1 ? 0 : Testbed.PARTITIONS.of(Key.of(key)));
        return group.leader() >= 0 ? group.leader() : group.preferred();
    }

    /// Returns the locations that lead any group, each with its number of groups.
    List<LabResult.Leading> countIn(Network network) {
        List<Integer> leaders = groups.stream().map(Inspector.Leadership::leader).toList();
        return IntStream.range(0, network.size())
                .filter(leaders::contains)
                .mapToObj(location -> new LabResult.Leading(
                        network.locations().get(location), Collections.frequency(leaders, location)))
                .toList();
    }
}
