package io.murmur.lab;

import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A closed-loop load generator. Each connection sends the next command of the [Mix] after it has received the
/// previous reply.
///
/// @param connections the number of connections at each location
/// @param spacingMillis the minimum time between the starts of two commands on one connection; 0 for full load
/// @param tracedShare the share of commands that are traced with `KV.DELAYS`
record Load(Testbed testbed, Protocol protocol, Mix mix, int connections, long spacingMillis, double tracedShare) {

    /// A light load is 8 connections with 5 commands per second each, at each location. At that rate, commands
    /// rarely wait for the CPU or the disk, even on a machine with two cores.
    static final int LIGHT_CONNECTIONS = 8;

    static final long LIGHT_SPACING_MILLIS = 200;

    /// Returns a load that is light enough to measure the network and the protocol, and not this machine.
    static Load light(Testbed testbed, Protocol protocol, Mix mix, double tracedShare) {
        return new Load(testbed, protocol, mix, LIGHT_CONNECTIONS, LIGHT_SPACING_MILLIS, tracedShare);
    }

    static Load full(Testbed testbed, Protocol protocol) {
        return new Load(testbed, protocol, testbed.mix(), testbed.mix().connections(), 0, 0);
    }

    /// Returns the items of one connection. There are as many as nodes, in consecutive partitions.
    private List<Item> itemsOf(int location, int connection) {
        int nodeCount = testbed.network().size();
        // Each pair of connection and location gets its own block of consecutive item numbers.
        int first = (connection * nodeCount + location) * nodeCount;
        return IntStream.range(first, first + nodeCount)
                .mapToObj(number -> testbed.item(protocol, "", number))
                .toList();
    }

    Item hotItem() {
        return testbed.item(protocol, "hot", 0);
    }

    /// Writes all keys once, so that reads find values, leaders are elected, and Paxos proposers hold promises.
    void populateKeys() throws IOException, InterruptedException {
        int nodeCount = testbed.network().size();
        var _ = Parallel.times(nodeCount * Math.max(connections, LIGHT_CONNECTIONS), number -> {
            try (Client client = testbed.client(number % nodeCount)) {
                Stream<Item> hot = number == 0 ? Stream.of(hotItem()) : Stream.empty();
                return Stream.concat(hot, itemsOf(number % nodeCount, number / nodeCount).stream())
                        .map(item -> client.write(item, testbed.nextValue()))
                        .toList();
            }
        });
    }

    /// Runs the load at all locations, and returns the recorded commands.
    List<Recorded> run(long millis) throws IOException, InterruptedException {
        return run(IntStream.range(0, testbed.network().size()).boxed().toList(), millis);
    }

    /// Sends commands from the given locations for `millis`, and then waits for the last replies.
    List<Recorded> run(List<Integer> locations, long millis) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        long spacingNanos = TimeUnit.MILLISECONDS.toNanos(spacingMillis);
        int connectionCount = locations.size() * connections;
        List<AtomicLong> commandCounters =
                Stream.generate(AtomicLong::new).limit(testbed.network().size()).toList();
        List<List<Recorded>> commandsByConnection = Parallel.times(connectionCount, number -> {
            // Stagger the connections evenly over one spacing interval.
            Pause.until(startNanos + spacingNanos * number / connectionCount);
            int location = locations.get(number % locations.size());
            return runConnection(
                    location,
                    number / locations.size(),
                    commandCounters.get(location),
                    startNanos + TimeUnit.MILLISECONDS.toNanos(millis));
        });
        return commandsByConnection.stream().flatMap(List::stream).toList();
    }

    /// Runs one connection until `endNanos`.
    ///
    /// @param commandCounters the counter that numbers the commands of the location
    private List<Recorded> runConnection(int location, int connection, AtomicLong commandCounters, long endNanos)
            throws InterruptedException {
        List<Item> items = itemsOf(location, connection);
        Item hot = hotItem();
        RandomGenerator random = new SplittableRandom();
        List<Recorded> recorded = new ArrayList<>();
        // Reads and writes cycle through the keys separately, so that both reach all leaders equally often.
        int reads = connection;
        int writes = connection;
        try (Client client = testbed.client(location)) {
            while (System.nanoTime() - endNanos < 0) {
                boolean isRead = mix.isRead(commandCounters.getAndIncrement());
                Item ownItem = items.get((isRead ? reads++ : writes++) % items.size());
                Item item = 100 * random.nextDouble() < mix.contentionPercent() ? hot : ownItem;
                client.send(item, isRead ? null : testbed.nextValue(), random.nextDouble() < tracedShare);
                recorded.add(client.receive());
                Pause.until(recorded.getLast().sentNanos() + TimeUnit.MILLISECONDS.toNanos(spacingMillis));
            }
        }
        return recorded;
    }
}
