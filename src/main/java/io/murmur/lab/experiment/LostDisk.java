package io.murmur.lab.experiment;

import io.murmur.lab.Experiment;
import io.murmur.lab.Testbed;
import io.murmur.lab.TradeOff;
import io.murmur.lab.TradeOff.Column;
import io.murmur.lab.TradeOff.Row;
import io.murmur.lab.TradeOff.Unit;
import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.DiskLoss;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.lab.probe.Waits;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Destroys the disk of the node that leads `raft` while its clients write, replaces the node, and counts the
/// acknowledged writes that are gone. Each write has a key of its own, so that no later write hides a loss.
public final class LostDisk implements Experiment {

    private static final int CONNECTIONS = 8;
    private static final long WRITE_MILLIS = 2_000;
    private static final long LAST_WRITE_SECONDS_MAX = 30;

    private static final Column ACKNOWLEDGED = new Column("acknowledged", "acknowledged writes", Unit.COUNT);
    private static final Column LOST = new Column("lost", "lost", Unit.COUNT);

    /// A `passive` write that begins after the node's links are cut. Without it, a loss would depend on whether the
    /// kill is faster than the other replicas.
    private record LastWrite(AtomicBoolean isCut, CountDownLatch acknowledged) {}

    @Override
    public String activity() {
        return "destroying a disk";
    }

    @Override
    public TradeOff run(Testbed testbed, List<Protocol> protocols) throws IOException, InterruptedException {
        int victim = testbed.raftLeader();
        List<List<List<Recorded>>> writes = writeUntilKilled(testbed, protocols, victim);
        DiskLoss.replace(testbed.cluster(), testbed.inspector(), victim);
        testbed.cluster().start(victim);
        testbed.awaitReady();
        testbed.inspector().awaitPlan((victim + 1) % testbed.network().size());

        List<Row> rows = new ArrayList<>();
        boolean isPassed = true;
        for (int i = 0; i < protocols.size(); i++) {
            int lost = Parallel.map(writes.get(i), ofConnection -> countLost(testbed, ofConnection)).stream()
                    .reduce(0, Integer::sum);
            rows.add(Row.of(protocols.get(i).displayName())
                    .with(
                            ACKNOWLEDGED,
                            writes.get(i).stream().mapToInt(List::size).sum())
                    .with(LOST, lost));
            isPassed &= lost == 0 || protocols.get(i) == Protocol.PASSIVE;
        }
        return new TradeOff(
                "lose-disk",
                "A lost disk",
                "The node in " + testbed.network().locations().get(victim) + " loses its disk while its clients write"
                        + " new keys, and is then replaced. Its links fail just before its last write.",
                List.of(ACKNOWLEDGED, LOST),
                rows,
                isPassed);
    }

    /// Returns the acknowledged writes, by protocol and connection.
    private static List<List<List<Recorded>>> writeUntilKilled(Testbed testbed, List<Protocol> protocols, int victim)
            throws IOException, InterruptedException {
        ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
        LastWrite last =
                new LastWrite(new AtomicBoolean(), new CountDownLatch(protocols.contains(Protocol.PASSIVE) ? 1 : 0));
        try {
            Future<List<List<List<Recorded>>>> writes = executor.submit(() -> Parallel.map(
                    protocols,
                    protocol -> Parallel.times(CONNECTIONS, number -> write(testbed, protocol, victim, number, last))));
            Pause.millis(WRITE_MILLIS);
            testbed.cluster().proxy().isolate(victim, true);
            last.isCut().set(true);
            var _ = last.acknowledged().await(LAST_WRITE_SECONDS_MAX, TimeUnit.SECONDS);
            testbed.cluster().kill(victim);
            testbed.cluster().proxy().isolate(victim, false);
            return Parallel.resultOf(writes);
        } finally {
            executor.shutdownNow();
        }
    }

    private static List<Recorded> write(
            Testbed testbed, Protocol protocol, int victim, int connection, LastWrite last) {
        List<Recorded> writes = new ArrayList<>();
        try (Client client = testbed.client(victim)) {
            while (testbed.cluster().isAlive(victim) && !Thread.currentThread().isInterrupted()) {
                int number = writes.size() * CONNECTIONS + connection;
                boolean wasCut = last.isCut().get();
                writes.add(client.write(testbed.item(protocol, "disk", number), testbed.nextValue()));
                if (wasCut && protocol == Protocol.PASSIVE && writes.getLast().isAcknowledged()) {
                    last.acknowledged().countDown();
                }
            }
        }
        return new Samples(writes).acknowledged();
    }

    /// Counts the writes that no node returns. A read of `passive` asks only one replica, so one miss proves
    /// nothing.
    private static int countLost(Testbed testbed, List<Recorded> writes) throws IOException, InterruptedException {
        List<Recorded> missing = writes;
        for (int node = 0; node < testbed.network().size(); node++) {
            missing = missingAt(testbed, node, missing);
        }
        return missing.size();
    }

    private static List<Recorded> missingAt(Testbed testbed, int node, List<Recorded> writes)
            throws IOException, InterruptedException {
        List<Recorded> missing = new ArrayList<>();
        try (Client client = testbed.client(node)) {
            for (Recorded write : writes) {
                List<String> expected = Collections.nCopies(
                        write.item().keys().size(), write.values().getFirst());
                if (!read(testbed, client, write).equals(expected)) {
                    missing.add(write);
                }
            }
        }
        return missing;
    }

    /// Reads the keys of a write, and retries until the read succeeds. A failed read must not count as a loss.
    private static List<String> read(Testbed testbed, Client client, Recorded write)
            throws IOException, InterruptedException {
        List<String> values = new ArrayList<>();
        Waits.until(() -> {
            Recorded read = client.read(write.item());
            if (read.isAcknowledged()) {
                values.addAll(read.values());
                return null;
            }
            if (write.item().protocol() == Protocol.TWO_PHASE) {
                // The lost node may have acknowledged the transaction before it told the leaders to commit.
                testbed.inspector().resolveTransactions(read.node());
            }
            return write.item().key() + " cannot be read: " + read.error();
        });
        return values;
    }
}
