package io.murmur.lab;

import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Recorded;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// An open-loop load generator for one protocol. It sends commands from each location at a fixed rate, without
/// waiting for earlier replies. An outage therefore affects every command that was due during it.
final class SteadyLoad {

    static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(125);

    private final Testbed testbed;
    private final ExecutorService executor;
    private final List<Future<List<Recorded>>> resultsByLocation = new ArrayList<>();
    private volatile List<Item> items;
    private volatile boolean isStopped;

    /// Starts the load. Every second command is a read.
    ///
    /// @param items the items to read and write, which all locations share
    SteadyLoad(Testbed testbed, List<Item> items, long startNanos, ExecutorService executor) {
        this.testbed = testbed;
        this.items = List.copyOf(items);
        this.executor = executor;
        IntStream.range(0, testbed.network().size())
                .forEach(locationIndex -> resultsByLocation.add(executor.submit(() -> run(locationIndex, startNanos))));
    }

    /// Switches to other items. The previous items get no further commands.
    void switchTo(List<Item> newItems) {
        items = List.copyOf(newItems);
    }

    void stop() {
        isStopped = true;
    }

    /// Waits for the last replies, and returns the commands of each location, one for each tick. Call [#stop]
    /// first.
    List<List<Recorded>> recorded() throws IOException, InterruptedException {
        List<List<Recorded>> commandsByLocation = new ArrayList<>();
        for (Future<List<Recorded>> location : resultsByLocation) {
            commandsByLocation.add(Parallel.resultOf(location));
        }
        return commandsByLocation;
    }

    private List<Recorded> run(int location, long startNanos) throws IOException, InterruptedException {
        Queue<Client> idleClients = new ConcurrentLinkedQueue<>();
        List<Future<Recorded>> sent = new ArrayList<>();
        for (int tick = 0; !isStopped; tick++) {
            Pause.until(startNanos + tick * TICK_NANOS);
            boolean isWrite = tick % 2 == 0;
            List<Item> currentItems = items;
            // At any moment, the locations write different keys. Each location reads the key that the next location
            // has just written.
            int writer = isWrite ? location : location + 1;
            Item item = currentItems.get(
                    (tick / 2 + writer * currentItems.size() / testbed.network().size()) % currentItems.size());
            sent.add(executor.submit(() -> send(location, item, isWrite, idleClients)));
        }
        List<Recorded> recorded = new ArrayList<>();
        for (Future<Recorded> future : sent) {
            recorded.add(Parallel.resultOf(future));
        }
        idleClients.forEach(Client::close);
        return recorded;
    }

    private Recorded send(int location, Item item, boolean isWrite, Queue<Client> idleClients) {
        Client client = Objects.requireNonNullElseGet(idleClients.poll(), () -> testbed.client(location));
        Recorded recorded = isWrite ? client.write(item, testbed.nextValue()) : client.read(item);
        idleClients.add(client);
        return recorded;
    }
}
