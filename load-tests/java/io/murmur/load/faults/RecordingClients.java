package io.murmur.load.faults;

import io.murmur.load.target.Fleet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/// Clients on all nodes that execute random steps until they are stopped. Read their records only after [#stop].
final class RecordingClients {

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /// A bound on the steps of a client. It exceeds the number that a client sends in the longest stage.
    private static final int STEPS_MAX = 100_000;

    private final List<RecordingClient> clients = new ArrayList<>();
    private final Map<RecordingClient, Protocol> protocols = new HashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean running = true;

    /// Starts the clients.
    ///
    /// @param stage the number of the stage, which makes names and random steps differ between stages
    /// @param perNode the number of clients of each protocol on each node
    /// @param thinkMicros a client's average pause between steps
    RecordingClients(Fleet fleet, int stage, List<KeyFamily> families, int perNode, int thinkMicros) {
        for (int i = 0; i < Protocol.values().length * fleet.size() * perNode; i++) {
            Protocol protocol = List.of(Protocol.values()).get(i / (fleet.size() * perNode));
            List<KeyFamily> own = families.stream()
                    .filter(family -> family.protocol() == protocol)
                    .toList();
            int node = i % fleet.size();
            String name = "c" + stage + "." + i;
            RecordingClient client = new RecordingClient(name, node, fleet.address(node));
            clients.add(client);
            protocols.put(client, protocol);
            SplittableRandom random = new SplittableRandom(stage * 1_000L + i);
            RandomSteps steps = new RandomSteps(name, own, random.split());
            threads.execute(() -> work(client, steps, random, thinkMicros));
        }
    }

    private void work(RecordingClient client, RandomSteps steps, SplittableRandom random, int thinkMicros) {
        for (int i = 0; i < STEPS_MAX && running; i++) {
            boolean isServed = client.execute(steps.next());
            LockSupport.parkNanos(
                    isServed ? TimeUnit.MICROSECONDS.toNanos(random.nextInt(2 * thinkMicros)) : RETRY_NANOS);
        }
        client.end();
    }

    List<Recorded> history() {
        return clients.stream().flatMap(client -> client.history().stream()).toList();
    }

    Map<Protocol, List<Wait>> waits() {
        return clients.stream()
                .collect(Collectors.groupingBy(
                        protocols::get,
                        Collectors.flatMapping(client -> client.waits().stream(), Collectors.toList())));
    }

    List<String> faults() {
        return clients.stream().flatMap(client -> client.faults().stream()).toList();
    }

    Map<String, Integer> errors() {
        Map<String, Integer> errors = new HashMap<>();
        clients.forEach(client -> client.errors().forEach((error, count) -> errors.merge(error, count, Integer::sum)));
        return errors;
    }

    /// Stops all clients and waits for their last steps.
    void stop() {
        running = false;
        threads.close();
    }
}
