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

/// The commands that the clients of one protocol sent before, during and after a fault, with their outcomes.
/// [#evaluate] checks them against the guarantees of the protocol.
///
/// @param steadyCommands the commands of the [SteadyLoad] at each location, one for each tick
/// @param interruptedWrites the writes that were in flight when the node was killed; empty for a network partition
/// @param retries the attempts to read or write the keys of those writes through another node
/// @param finalReads a final read of each key that was used during the fault, sent after the replicas converged
record FaultHistory(
        Protocol protocol,
        Network network,
        FaultTimes times,
        List<List<Recorded>> steadyCommands,
        List<Recorded> interruptedWrites,
        List<Recorded> retries,
        List<Recorded> finalReads) {

    /// A command counts as having waited if its latency exceeds four round trips by this margin. The slowest
    /// protocol needs four round trips.
    private static final double WAITED_MARGIN_MILLIS = 250;

    private static final int ROUND_TRIPS_MAX = 4;

    /// Summarises and checks the history.
    ///
    /// @param wasBlocked whether the nodes reported a transaction that was waiting for the killed node
    LabResult.UnderFault evaluate(
            int keys, boolean wasBlocked, @Nullable Integer differingKeys, @Nullable Double convergedSeconds) {
        return new LabResult.UnderFault(
                protocol,
                IntStream.range(0, steadyCommands.size())
                        .mapToObj(this::summarizeLocation)
                        .toList(),
                keys,
                differingKeys,
                conflictingKeys(),
                convergedSeconds,
                retries.isEmpty() ? null : lockDuration(wasBlocked),
                check(convergedSeconds != null));
    }

    /// Returns the character for a command in the timeline: `.` served, `w` waited, `r` refused or `u` unknown.
    private char timelineSymbol(Recorded command) {
        return switch (command.outcome()) {
            case ACKNOWLEDGED ->
                command.latencyMillis() > WAITED_MARGIN_MILLIS + ROUND_TRIPS_MAX * network.longestRoundTrip()
                        ? 'w'
                        : '.';
            case REFUSED -> 'r';
            case UNKNOWN -> 'u';
        };
    }

    private LabResult.Served summarizeLocation(int location) {
        List<Recorded> commands = steadyCommands.get(location);
        List<Recorded> duringFault = commands.stream()
                .filter(recorded -> times.isDuringFault(recorded.sentNanos()))
                .toList();
        ToIntFunction<Character> count = symbol -> (int) duringFault.stream()
                .filter(recorded -> timelineSymbol(recorded) == symbol)
                .count();
        return new LabResult.Served(
                network.locations().get(location),
                count.applyAsInt('.'),
                count.applyAsInt('w'),
                count.applyAsInt('r'),
                count.applyAsInt('u'),
                FaultTimes.toSeconds(duringFault.stream()
                        .filter(Recorded::isAcknowledged)
                        .mapToLong(recorded -> recorded.endNanos() - recorded.sentNanos())
                        .max()
                        .orElse(0)),
                duringFault.stream()
                        .map(recorded -> recorded.error().split(" ", 2)[0])
                        .filter(code -> code.matches("[A-Z]+"))
                        .distinct()
                        .sorted()
                        .toList(),
                commands.stream()
                        .map(recorded -> String.valueOf(timelineSymbol(recorded)))
                        .collect(Collectors.joining()));
    }

    /// Returns the keys that had acknowledged writes during the fault both on the cut-off node and on the other
    /// nodes.
    private List<String> conflictingKeys() {
        Map<Boolean, Set<String>> bySide = steadyCommands.stream()
                .flatMap(List::stream)
                .filter(recorded -> recorded.isWrite() && recorded.isAcknowledged())
                .filter(recorded ->
                        times.isDuringFault(recorded.sentNanos()) && times.isDuringFault(recorded.endNanos()))
                .collect(Collectors.partitioningBy(
                        recorded -> recorded.node() == times.victim(),
                        Collectors.mapping(recorded -> recorded.item().key(), Collectors.toSet())));
        return finalReads.stream()
                .map(read -> read.item().key())
                .filter(key -> bySide.values().stream().allMatch(keys -> keys.contains(key)))
                .toList();
    }

    private LabResult.Locked lockDuration(boolean wasBlocked) {
        long lastEndNanos = retries.stream().mapToLong(Recorded::endNanos).max().orElseThrow();
        return new LabResult.Locked(
                FaultTimes.toSeconds(lastEndNanos - times.faultStartNanos()),
                wasBlocked && lastEndNanos > times.faultEndNanos());
    }

    /// Checks the history. A protocol fails only if it violates a guarantee that it gives. For example, `passive`
    /// may return stale reads.
    private LabResult.Check check(boolean hasConverged) {
        List<Recorded> commands = Stream.concat(
                        steadyCommands.stream(), Stream.of(interruptedWrites, retries, finalReads))
                .flatMap(List::stream)
                .toList();
        History history = new History(commands);
        History.Linearizable linearizable = history.linearizable();
        long staleReads = history.staleReads();
        long lostWrites = finalReads.stream().filter(history::isStale).count();
        long refusedButRead = history.refusedButRead();
        List<String> violations = Stream.of(
                        lostWrites > 0 ? lostWrites + " acknowledged writes were lost" : "",
                        refusedButRead > 0 ? refusedButRead + " refused writes took effect" : "",
                        staleReads > 0 && protocol != Protocol.PASSIVE ? staleReads + " reads were stale" : "",
                        linearizable == History.Linearizable.NO && !protocol.isLeaderless() ? "not linearizable" : "",
                        hasConverged ? "" : "the replicas did not converge",
                        finalReads.stream().allMatch(Recorded::isAcknowledged) ? "" : "a key stayed unreadable",
                        isEachKeyUsable() ? "" : "a key stayed locked")
                .filter(message -> !message.isEmpty())
                .toList();
        String verdict = violations.isEmpty()
                ? passedText(linearizable, staleReads)
                : "FAILED: " + String.join(", ", violations);
        return new LabResult.Check(
                commands.size(), linearizable, staleReads, lostWrites, refusedButRead, violations.isEmpty(), verdict);
    }

    /// Returns whether every key of an interrupted write was eventually read or written. The attempts on a key stop
    /// at the first success, so each key counts at most once.
    private boolean isEachKeyUsable() {
        return retries.stream().filter(Recorded::isAcknowledged).count()
                == retries.stream().map(Recorded::item).distinct().count();
    }

    private String passedText(History.Linearizable linearizable, long staleReads) {
        String staleness = "nothing lost, " + (staleReads == 0 ? "no" : staleReads)
                + (staleReads == 1 ? " stale read" : " stale reads");
        if (protocol.isLeaderless()) {
            return staleness;
        }
        return linearizable == History.Linearizable.YES ? "linearizable" : staleness + ", linearizability undecided";
    }
}
