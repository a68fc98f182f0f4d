package io.murmur.load.clients;

import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// The cluster that the client programs run against. While a client runs, the node that it connected to is killed and
/// restarted.
final class ClientCluster {

    private static final int STEP_MILLIS = 50;
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int READY_SECONDS = 60;
    /// The timeout for all steps before the node is killed, including the client's installation.
    private static final int STEPS_SECONDS = 300;
    private static final int END_SECONDS = 30;
    /// The node through which clients connect, and which is killed.
    private static final int VICTIM = 0;
    private static final int OTHER = 1;

    /// The timing of a run.
    ///
    /// @param steadyMillis how long the client loops before the node is killed, and after the node serves again
    /// @param deadMillis how long the node stays down
    /// @param gapMax the longest allowed time between two iterations of the client's loop, in seconds
    record Timing(long steadyMillis, long deadMillis, double gapMax) {}

    private final Fleet fleet;
    private final Timing pace;
    private final Path folder;

    /// @param folder the directory for the clients' standard error
    ClientCluster(Fleet fleet, Timing pace, Path folder) {
        this.fleet = fleet;
        this.pace = pace;
        this.folder = folder;
    }

    /// Starts all nodes.
    void open() throws IOException {
        for (int node = 0; node < fleet.size(); node++) {
            fleet.start(node);
        }
        awaitAll();
    }

    /// Runs one client program.
    ClientResult runClient(String name) throws IOException, InterruptedException {
        List<InetSocketAddress> addresses =
                IntStream.range(0, fleet.size()).mapToObj(fleet::address).toList();
        try (ClientProcess teller = new ClientProcess(name, addresses, folder)) {
            ClientResult.Outage times = new ClientResult.Outage(0, 0, 0);
            if (teller.awaitLine("turn", STEPS_SECONDS)) {
                times = killAndRestart();
                ask(OTHER, "SET", ClientProcess.prefix(name) + "end", "now");
            }
            int exit = teller.awaitEnd(END_SECONDS);
            if (exit == ClientProcess.NOT_INSTALLED) {
                return ClientResult.missing(name, teller.errorOutput());
            }
            String complaint = exit == 0 ? "" : "exit code " + exit + "\n" + teller.errorOutput();
            return ClientResult.of(name, teller.lines(), times, pace.gapMax(), complaint);
        }
    }

    private ClientResult.Outage killAndRestart() throws IOException {
        Pause.millis(pace.steadyMillis());
        long killedNanos = System.nanoTime();
        fleet.kill(VICTIM);
        Pause.millis(pace.deadMillis());
        fleet.start(VICTIM);
        awaitAll();
        long servedNanos = System.nanoTime();
        Pause.millis(pace.steadyMillis());
        return new ClientResult.Outage(killedNanos, servedNanos, System.nanoTime());
    }

    /// Waits until every node lists all nodes to clients.
    void awaitAll() throws IOException {
        long limitNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
        for (int node = 0; node < fleet.size(); node++) {
            while (!ask(node, "CLUSTER", "INFO").contains("cluster_size:" + fleet.size())) {
                if (System.nanoTime() > limitNanos) {
                    throw new IOException("node " + node + " does not see all others:\n" + fleet.logTail(node));
                }
                Pause.millis(STEP_MILLIS);
            }
        }
    }

    /// Sends a command to a node and returns the reply, or an empty string if there is none.
    String ask(int node, String... words) {
        try (RespClient client = new RespClient(fleet.address(node), TIMEOUT_MILLIS)) {
            return String.valueOf(client.call(words));
        } catch (IOException e) {
            return "";
        }
    }
}
