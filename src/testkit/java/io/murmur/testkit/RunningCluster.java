package io.murmur.testkit;

import io.murmur.client.ClientHealth;
import io.murmur.client.ClientSettings;
import io.murmur.client.MurmurClient;
import io.murmur.client.NotExecutedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The nodes and clients of a [MurmurCluster] between its start and its stop. Thread-safe.
final class RunningCluster implements AutoCloseable {

    /// A busy machine can need several attempts. A longer timeout for one attempt would slow down each failover.
    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(2);

    private final ClusterProcess process;
    private final List<MurmurNode> nodes = new ArrayList<>();
    private final Map<String, MurmurClient> clientsByUrl = new ConcurrentHashMap<>();
    private volatile boolean hasFaults;

    /// Starts the nodes, and waits until they are ready. Closes the process if that fails.
    RunningCluster(ClusterProcess process, int size) {
        this.process = process;
        try {
            process.request("heal");
            for (int number = 1; number <= size; number++) {
                nodes.add(new MurmurNode(process.request("describe " + number), process.security()));
            }
        } finally {
            if (nodes.size() < size) {
                process.close();
            }
        }
    }

    List<MurmurNode> nodes() {
        return List.copyOf(nodes);
    }

    Security security() {
        return process.security();
    }

    /// Returns the shared client for a URL, or a new one if a test has closed it.
    MurmurClient client(String url) {
        return clientsByUrl.compute(
                url,
                (key, client) -> client == null || client.health().status() == ClientHealth.Status.CLOSED
                        ? connect(key)
                        : client);
    }

    /// Also returns a client for killed nodes. Otherwise a test would depend on whether an earlier one has created it.
    private MurmurClient connect(String url) {
        long deadlineNanos = System.nanoTime() + CONNECT_TIMEOUT.toNanos();
        while (true) {
            try {
                return MurmurClient.connect(url);
            } catch (NotExecutedException failure) {
                if (hasFaults) {
                    return MurmurClient.connect(
                            ClientSettings.builder().url(url).lazyConnect(true).build());
                } else if (!failure.errorCode().isEmpty()
                        || System.nanoTime() - deadlineNanos >= 0
                        || Thread.currentThread().isInterrupted()) {
                    throw failure;
                }
            }
        }
    }

    String request(String request) {
        return process.request(request);
    }

    void inject(String fault) {
        hasFaults = true;
        process.request(fault);
    }

    boolean hasFaults() {
        return hasFaults;
    }

    void heal() {
        process.request("heal");
        hasFaults = false;
    }

    @Override
    public void close() {
        try (process) {
            clientsByUrl.values().forEach(client -> client.closeWithin(Duration.ZERO));
        }
    }
}
