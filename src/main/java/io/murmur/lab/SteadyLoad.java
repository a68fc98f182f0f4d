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
    private final ExecutorService threads;
    private final List<Future<List<Recorded>>> locations = new ArrayList<>();
    private volatile List<Item> items;
    private volatile boolean isStopped;

    /// Starts the load. Every second command is a read.
    ///
    /// @param items the items to read and write, which all locations share
    SteadyLoad(Testbed testbed, List<Item> items, long startNanos, ExecutorService threads) {
        this.testbed = testbed;
        this.items = List.copyOf(items);
        this.threads = threads;
        IntStream.range(0, testbed.network().size())
                .forEach(at -> locations.add(threads.submit(() -> run(at, startNanos))));
    }

    /// Switches to other items. The previous items get no further commands.
    void switchTo(List<Item> others) {
        items = List.copyOf(others);
    }

    void stop() {
        isStopped = true;
    }

    /// Waits for the last replies, and returns the commands of each location, one for each tick. Call [#stop]
    /// first.
    List<List<Recorded>> recorded() throws IOException, InterruptedException {
        List<List<Recorded>> all = new ArrayList<>();
        for (Future<List<Recorded>> location : locations) {
            all.add(Parallel.resultOf(location));
        }
        return all;
    }

    private List<Recorded> run(int location, long startNanos) throws IOException, InterruptedException {
        Queue<Client> idle = new ConcurrentLinkedQueue<>();
        List<Future<Recorded>> sent = new ArrayList<>();
        for (int tick = 0; !isStopped; tick++) {
            Pause.until(startNanos + tick * TICK_NANOS);
            boolean isWrite = tick % 2 == 0;
            List<Item> shared = items;
            // At any moment, the locations write different keys. Each location reads the key that the next location
            // has just written.
            int writer = isWrite ? location : location + 1;
            Item item = shared.get(
                    (tick / 2 + writer * shared.size() / testbed.network().size()) % shared.size());
            sent.add(threads.submit(() -> send(location, item, isWrite, idle)));
        }
        List<Recorded> recorded = new ArrayList<>();
        for (Future<Recorded> one : sent) {
            recorded.add(Parallel.resultOf(one));
        }
        idle.forEach(Client::close);
        return recorded;
    }

    private Recorded send(int location, Item item, boolean isWrite, Queue<Client> idle) {
        Client client = Objects.requireNonNullElseGet(idle.poll(), () -> testbed.client(location));
        Recorded recorded = isWrite ? client.write(item, testbed.nextValue()) : client.read(item);
        idle.add(client);
        return recorded;
    }
}
