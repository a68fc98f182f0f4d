package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import io.murmur.machine.Key;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Where the Raft leaders or Paxos proposers of one protocol were at one moment.
///
/// @param locations the index of each group's location, in the order of the partitions. `raft` has one group, and a
///     leaderless protocol has none
public record Leaders(List<Integer> locations) {

    private static final long SETTLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(90);

    /// The leaders must stay in place from one poll to the next, so the interval is longer than a handover.
    private static final long POLL_MILLIS = 1_500;

    public Leaders {
        locations = List.copyOf(locations);
    }

    /// Asks the first node where the leaders are.
    static Leaders find(Testbed testbed, Protocol protocol) throws IOException {
        return new Leaders(testbed.inspector().leaders(0, protocol.displayName()));
    }

    /// Waits until all leaders of these protocols stay at the best locations, for at most 90 s.
    ///
    /// @return whether the leaders have arrived
    public static boolean awaitSettled(Testbed testbed, List<Protocol> protocols)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + SETTLE_TIMEOUT_NANOS;
        List<Integer> best = new Prediction(testbed.network()).bestLeaders();
        List<Integer> previous = List.of();
        while (System.nanoTime() - deadline < 0) {
            testbed.requireRunning();
            List<Integer> current = new ArrayList<>();
            for (Protocol protocol : protocols) {
                current.addAll(find(testbed, protocol).locations());
            }
            if (current.equals(previous) && best.containsAll(current)) {
                return true;
            }
            previous = current;
            Pause.millis(POLL_MILLIS);
        }
        return false;
    }

    /// Returns the leader of a key's group.
    int of(String key) {
        return locations.get(locations.size() == 1 ? 0 : Testbed.PARTITIONS.of(Key.of(key)));
    }

    /// Returns the locations that lead any group, each with its number of groups.
    List<LabResult.Leading> countIn(Network network) {
        return IntStream.range(0, network.size())
                .filter(locations::contains)
                .mapToObj(location -> new LabResult.Leading(
                        network.locations().get(location), Collections.frequency(locations, location)))
                .toList();
    }
}
