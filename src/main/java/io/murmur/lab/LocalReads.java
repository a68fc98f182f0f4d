package io.murmur.lab;

import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.History;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Measures the reads that a node answers from its own replica of the `raft` namespace: those of local sessions, and
/// stale reads.
///
/// Each connection repeats a cycle at low load. It writes its own key and reads it at once. Then it twice reads a key
/// that the next location keeps writing. So the replicas are never idle, and reads can really miss writes.
final class LocalReads {

    private static final List<String> BEGIN_SESSION = List.of("KV.SESSION", "BEGIN", "LOCAL");
    private static final List<String> ALLOW_STALE = List.of("KV.READS", "STALE");
    private static final int LATER_READS = 2;

    /// The commands of one connection.
    ///
    /// @param readsAfterWrite the reads that directly followed a write
    /// @param laterReads the reads with no write of this connection since its previous read
    private record Commands(List<Recorded> writes, List<Recorded> readsAfterWrite, List<Recorded> laterReads) {}

    private final Testbed testbed;
    private final int locations;
    private final int connectionCount;

    LocalReads(Testbed testbed) {
        this.testbed = testbed;
        this.locations = testbed.network().size();
        this.connectionCount = locations * Load.LIGHT_CONNECTIONS;
    }

    /// Measures sessions and then stale reads, in `millis` together.
    List<LabResult.LocalRead> measure(long millis) throws IOException, InterruptedException {
        List<Commands> session = run(BEGIN_SESSION, millis / 2);
        List<Commands> stale = run(ALLOW_STALE, millis / 2);
        return Stream.of(
                        summarise("session", session, Commands::laterReads),
                        summarise("session-after-write", session, Commands::readsAfterWrite),
                        summarise("stale", stale, Commands::laterReads),
                        summarise("stale-after-write", stale, Commands::readsAfterWrite))
                .flatMap(List::stream)
                .toList();
    }

    private List<Commands> run(List<String> modeCommand, long millis) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        long cycleNanos = TimeUnit.MILLISECONDS.toNanos((1 + LATER_READS) * Load.LIGHT_SPACING_MILLIS);
        return Parallel.times(connectionCount, number -> {
            Pause.until(startNanos + cycleNanos * number / connectionCount);
            try (Client client = testbed.client(number % locations)) {
                client.configure(modeCommand);
                return runConnection(client, number, startNanos + TimeUnit.MILLISECONDS.toNanos(millis));
            }
        });
    }

    private Commands runConnection(Client client, int number, long endNanos) throws InterruptedException {
        Item own = testbed.item(Protocol.RAFT, "local", number);
        Item other = testbed.item(Protocol.RAFT, "local", (number + 1) % connectionCount);
        Commands commands = new Commands(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        long spacingNanos = TimeUnit.MILLISECONDS.toNanos(Load.LIGHT_SPACING_MILLIS);
        while (System.nanoTime() - endNanos < 0) {
            long cycleStartNanos = System.nanoTime();
            commands.writes().add(client.write(own, testbed.nextValue()));
            commands.readsAfterWrite().add(client.read(own));
            for (int read = 1; read <= LATER_READS; read++) {
                Pause.until(cycleStartNanos + read * spacingNanos);
                commands.laterReads().add(client.read(other));
            }
            Pause.until(cycleStartNanos + (1 + LATER_READS) * spacingNanos);
        }
        return commands;
    }

    private List<LabResult.LocalRead> summarise(
            String kind, List<Commands> connections, Function<Commands, List<Recorded>> readsOf) {
        History history = new History(
                connections.stream().flatMap(one -> one.writes().stream()).toList());
        List<Recorded> reads =
                connections.stream().flatMap(one -> readsOf.apply(one).stream()).toList();
        return IntStream.range(0, locations)
                .mapToObj(location -> summariseLocation(
                        kind,
                        testbed.network().locations().get(location),
                        reads.stream().filter(read -> read.node() == location).toList(),
                        history))
                .toList();
    }

    static LabResult.LocalRead summariseLocation(String kind, String location, List<Recorded> reads, History writes) {
        List<Recorded> answered =
                reads.stream().filter(Recorded::isAcknowledged).toList();
        return new LabResult.LocalRead(
                kind,
                location,
                answered.size(),
                reads.size() - answered.size(),
                answered.isEmpty() ? null : Latencies.quantile(answered, Recorded::latencyMillis, 0.5),
                answered.isEmpty() ? null : Latencies.quantile(answered, Recorded::latencyMillis, 0.99),
                Figures.percent(
                        (double) answered.stream().filter(writes::isStale).count(), answered.size()));
    }
}
