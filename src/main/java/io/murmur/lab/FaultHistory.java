package io.murmur.lab;

import io.murmur.lab.probe.History;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The commands that the clients of one protocol sent before, during and after a fault, with their outcomes. [#judge]
/// checks them against the guarantees of the protocol.
///
/// @param steady the commands of the [SteadyLoad] at each location, one for each tick
/// @param interrupted the writes that were in flight when the node was killed; empty for a network partition
/// @param retries the attempts to read or write the keys of those writes through another node
/// @param lastReads a final read of each key that was used during the fault, sent after the replicas converged
record FaultHistory(
        Protocol protocol,
        Network network,
        FaultTimes times,
        List<List<Recorded>> steady,
        List<Recorded> interrupted,
        List<Recorded> retries,
        List<Recorded> lastReads) {

    /// A command counts as having waited if its latency exceeds four round trips by this margin. The slowest
    /// protocol needs four round trips.
    private static final double WAITED_MILLIS = 250;

    private static final int ROUND_TRIPS_MAX = 4;

    /// Summarises and checks the history.
    ///
    /// @param wasBlocked whether the nodes reported a transaction that was waiting for the killed node
    LabResult.UnderFault judge(
            int keys, boolean wasBlocked, @Nullable Integer differingKeys, @Nullable Double convergedSeconds) {
        return new LabResult.UnderFault(
                protocol,
                IntStream.range(0, steady.size()).mapToObj(this::served).toList(),
                keys,
                differingKeys,
                conflictingKeys(),
                convergedSeconds,
                retries.isEmpty() ? null : locked(wasBlocked),
                check(convergedSeconds != null));
    }

    /// Returns the character for a command in the timeline: `.` served, `w` waited, `r` refused or `u` unknown.
    private char markOf(Recorded command) {
        return switch (command.outcome()) {
            case ACKNOWLEDGED ->
                command.millis() > WAITED_MILLIS + ROUND_TRIPS_MAX * network.longestRoundTrip() ? 'w' : '.';
            case REFUSED -> 'r';
            case UNKNOWN -> 'u';
        };
    }

    private LabResult.Served served(int location) {
        List<Recorded> all = steady.get(location);
        List<Recorded> during =
                all.stream().filter(one -> times.isDuring(one.sentNanos())).toList();
        ToIntFunction<Character> count =
                mark -> (int) during.stream().filter(one -> markOf(one) == mark).count();
        return new LabResult.Served(
                network.locations().get(location),
                count.applyAsInt('.'),
                count.applyAsInt('w'),
                count.applyAsInt('r'),
                count.applyAsInt('u'),
                FaultTimes.seconds(during.stream()
                        .filter(Recorded::isAcknowledged)
                        .mapToLong(one -> one.endNanos() - one.sentNanos())
                        .max()
                        .orElse(0)),
                during.stream()
                        .map(one -> one.error().split(" ", 2)[0])
                        .filter(code -> code.matches("[A-Z]+"))
                        .distinct()
                        .sorted()
                        .toList(),
                all.stream().map(one -> String.valueOf(markOf(one))).collect(Collectors.joining()));
    }

    /// Returns the keys that had acknowledged writes during the fault both on the cut-off node and on the other
    /// nodes.
    private List<String> conflictingKeys() {
        Map<Boolean, Set<String>> bySide = steady.stream()
                .flatMap(List::stream)
                .filter(one -> one.isWrite() && one.isAcknowledged())
                .filter(one -> times.isDuring(one.sentNanos()) && times.isDuring(one.endNanos()))
                .collect(Collectors.partitioningBy(
                        one -> one.node() == times.victim(),
                        Collectors.mapping(one -> one.item().key(), Collectors.toSet())));
        return lastReads.stream()
                .map(read -> read.item().key())
                .filter(key -> bySide.values().stream().allMatch(keys -> keys.contains(key)))
                .toList();
    }

    private LabResult.Locked locked(boolean wasBlocked) {
        long last = retries.stream().mapToLong(Recorded::endNanos).max().orElseThrow();
        return new LabResult.Locked(FaultTimes.seconds(last - times.from()), wasBlocked && last > times.until());
    }

    /// Checks the history. A protocol fails only if it violates a guarantee that it gives. For example, `passive`
    /// may return stale reads.
    private LabResult.Check check(boolean hasConverged) {
        List<Recorded> all = Stream.concat(steady.stream(), Stream.of(interrupted, retries, lastReads))
                .flatMap(List::stream)
                .toList();
        History history = new History(all);
        History.Linearizable linearizable = history.linearizable();
        long stale = history.staleReads();
        long lost = lastReads.stream().filter(history::isStale).count();
        long refusedButRead = history.refusedButRead();
        List<String> violations = Stream.of(
                        lost > 0 ? lost + " acknowledged writes were lost" : "",
                        refusedButRead > 0 ? refusedButRead + " refused writes took effect" : "",
                        stale > 0 && protocol != Protocol.PASSIVE ? stale + " reads were stale" : "",
                        linearizable == History.Linearizable.NO && !protocol.isLeaderless() ? "not linearizable" : "",
                        hasConverged ? "" : "the replicas did not converge",
                        lastReads.stream().allMatch(Recorded::isAcknowledged) ? "" : "a key stayed unreadable",
                        isEachKeyUsable() ? "" : "a key stayed locked")
                .filter(message -> !message.isEmpty())
                .toList();
        String verdict =
                violations.isEmpty() ? passedText(linearizable, stale) : "FAILED: " + String.join(", ", violations);
        return new LabResult.Check(
                all.size(), linearizable, stale, lost, refusedButRead, violations.isEmpty(), verdict);
    }

    /// Returns whether every key of an interrupted write was eventually read or written. The attempts on a key stop
    /// at the first success, so each key counts at most once.
    private boolean isEachKeyUsable() {
        return retries.stream().filter(Recorded::isAcknowledged).count()
                == retries.stream().map(Recorded::item).distinct().count();
    }

    private String passedText(History.Linearizable linearizable, long stale) {
        String staleness =
                "nothing lost, " + (stale == 0 ? "no" : stale) + (stale == 1 ? " stale read" : " stale reads");
        if (protocol.isLeaderless()) {
            return staleness;
        }
        return linearizable == History.Linearizable.YES ? "linearizable" : staleness + ", linearizability undecided";
    }
}
