package io.murmur.load.raft;

import io.murmur.load.target.Fleet;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Runs commands through all nodes at once, and retries them until they are served.
final class Readers {

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Fleet fleet;
    private final long timeoutMillis;

    /// @param timeoutMillis the total timeout for all commands through one node
    Readers(Fleet fleet, long timeoutMillis) {
        this.fleet = fleet;
        this.timeoutMillis = timeoutMillis;
    }

    /// Waits until each node serves writes in all namespaces.
    ///
    /// @return false on timeout
    boolean awaitService() {
        List<Step> probes = KeyFamily.of(0).stream()
                .map(family -> new Step(family, null, false, List.of(List.of("SET", family.text(), "probe"))))
                .toList();
        return clientsOf("probe", probes).stream()
                .noneMatch(client -> client.waits().size() < probes.size());
    }

    /// Reads all keys of a stage through every node, and adds the reads to the stage's history.
    ///
    /// @param pass a name that distinguishes this pass from others
    void read(Stage stage, String pass) {
        List<Step> reads = stage.families().stream()
                .flatMap(family ->
                        family.keys().map(key -> new Step(family, null, false, List.of(List.of("GET", key)))))
                .toList();
        for (RecordingClient client : clientsOf(pass + stage.number(), reads)) {
            stage.history().addAll(client.history());
            if (client.waits().size() < reads.size()) {
                stage.faults()
                        .add(reads.size() - client.waits().size() + " of " + reads.size()
                                + " reads were not answered within " + timeoutMillis + " ms afterwards: "
                                + client.errors());
            }
        }
    }

    /// Runs the steps with one client for each node. Returns the clients when they have finished or timed out.
    private List<RecordingClient> clientsOf(String name, List<Step> steps) {
        List<RecordingClient> clients = new ArrayList<>();
        // Do not use the common pool. When the drill is interrupted, that pool is needed to kill the nodes.
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int node = 0; node < fleet.size(); node++) {
                RecordingClient client = new RecordingClient(name + "." + node, node, fleet.address(node));
                clients.add(client);
                threads.execute(() -> carryOut(steps, client));
            }
        }
        return clients;
    }

    private void carryOut(List<Step> steps, RecordingClient client) {
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        for (Step step : steps) {
            while (!client.execute(step) && System.nanoTime() < limitNanos) {
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
        client.close();
    }
}
