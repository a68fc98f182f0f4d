package io.murmur.load.background;

import io.murmur.load.fault.Agreement;
import io.murmur.load.meter.Gauges;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.Caller;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Three nodes of one [Kind]. They are paused (SIGSTOP) while the other cluster is measured, so they use no CPU time
/// but their JVMs keep the compiled code.
final class Cluster implements AutoCloseable {

    private static final int NODES = 3;
    private static final int LAST = NODES - 1;
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int POLL_MILLIS = 250;
    private static final long TIMEOUT_SECONDS = 300;

    private final Kind kind;
    private final String program;
    private final MurmurFleet fleet;

    /// A condition that is polled until it holds.
    private interface Condition {
        boolean holds() throws IOException;
    }

    /// Starts the nodes, and waits until they serve.
    Cluster(Kind kind, Path program, Path folder) throws IOException {
        this.kind = kind;
        this.program = program.toString();
        this.fleet = new MurmurFleet(
                Site.onLoopback(NODES), program, folder.resolve(kind.words()), Map.of(), kind.settings());
        for (int node = 0; node < NODES; node++) {
            fleet.start(node);
        }
        awaitService();
    }

    Kind kind() {
        return kind;
    }

    List<InetSocketAddress> all() {
        return IntStream.range(0, NODES).mapToObj(fleet::address).toList();
    }

    List<InetSocketAddress> allButLast() {
        return all().subList(0, LAST);
    }

    void stopAll() throws IOException {
        signalAll("STOP");
    }

    void resumeAll() throws IOException {
        signalAll("CONT");
        awaitService();
    }

    void stopLast() throws IOException {
        signal("STOP", LAST);
    }

    void resumeLast() throws IOException {
        signal("CONT", LAST);
    }

    private void signalAll(String name) throws IOException {
        for (int node = 0; node < NODES; node++) {
            signal(name, node);
        }
    }

    private void signal(String name, int node) throws IOException {
        Commands.succeed(List.of("kill", "-" + name, Long.toString(fleet.pid(node))));
    }

    private void awaitService() throws IOException {
        for (InetSocketAddress address : all()) {
            await("a node does not serve: " + fleet.logTail(0), () -> isServed(address));
        }
    }

    private static boolean isServed(InetSocketAddress address) {
        try (Caller caller = new Caller(address, TIMEOUT_MILLIS)) {
            return caller.connect() && caller.call("SET", "probe", "x") != null;
        } catch (IOException e) {
            return false;
        }
    }

    void awaitAgreement() throws IOException {
        await("replicas do not agree", new Agreement(program, fleet.httpServer(0))::isReached);
    }

    private static void await(String failure, Condition condition) throws IOException {
        long limitNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!condition.holds()) {
            if (System.nanoTime() > limitNanos) {
                throw new IOException(failure);
            }
            Pause.millis(POLL_MILLIS);
        }
    }

    /// Returns the number of objects that the last node has fetched from other nodes.
    long fetched() throws IOException {
        return Gauges.of(fleet.httpServer(LAST)).sum("murmur_exchange_fetched_total");
    }

    /// Returns the number of rows that scrub has read on all nodes.
    long scrubbed() throws IOException {
        long rows = 0;
        for (int node = 0; node < NODES; node++) {
            rows += Gauges.of(fleet.httpServer(node)).sum("murmur_scrub_rows_total");
        }
        return rows;
    }

    /// Resumes all nodes before it stops them, because a paused process does not react to SIGTERM.
    @Override
    public void close() throws IOException {
        try (fleet) {
            signalAll("CONT");
        }
    }
}
