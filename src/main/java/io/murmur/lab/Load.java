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

/// Connections that each send the next command of a mix when the last one was answered.
///
/// @param connections at each location
/// @param spacingMillis the least time between the starts of two commands of a connection; 0 for full load
/// @param tracedShare of the commands that are sent with `KV.DELAYS`
record Load(Testbed bed, Protocol protocol, Mix mix, int connections, long spacingMillis, double tracedShare) {

    /// With forty commands a second at each location, commands rarely wait for two cores or for the one disk.
    private static final int LIGHT_CONNECTIONS = 8;

    private static final long LIGHT_SPACING_MILLIS = 200;

    /// A load that measures the network and the protocol, and not this machine.
    static Load light(Testbed bed, Protocol protocol, Mix mix, double tracedShare) {
        return new Load(bed, protocol, mix, LIGHT_CONNECTIONS, LIGHT_SPACING_MILLIS, tracedShare);
    }

    static Load full(Testbed bed, Protocol protocol) {
        return new Load(bed, protocol, bed.mix(), bed.mix().connections(), 0, 0);
    }

    /// The keys of one connection: one for each node that can lead it.
    private List<Item> itemsOf(int location, int connection) {
        int size = bed.network().size();
        int first = (connection * size + location) * size;
        return IntStream.range(first, first + size)
                .mapToObj(number -> bed.item(protocol, "", number))
                .toList();
    }

    Item hotItem() {
        return bed.item(protocol, "hot", 0);
    }

    /// Writes all keys once, so that reads find values and leaders are elected.
    void fill() throws IOException, InterruptedException {
        int size = bed.network().size();
        var _ = Parallel.times(size * Math.max(connections, LIGHT_CONNECTIONS), number -> {
            try (Client client = bed.client(number % size)) {
                Stream<Item> hot = number == 0 ? Stream.of(hotItem()) : Stream.empty();
                return Stream.concat(hot, itemsOf(number % size, number / size).stream())
                        .map(item -> client.write(item, bed.nextValue()))
                        .toList();
            }
        });
    }

    /// Runs at all locations.
    List<Recorded> run(long millis) throws IOException, InterruptedException {
        return run(IntStream.range(0, bed.network().size()).boxed().toList(), millis);
    }

    /// Starts commands for this long, and waits for the last replies.
    List<Recorded> run(List<Integer> locations, long millis) throws IOException, InterruptedException {
        long start = System.nanoTime();
        long spacing = TimeUnit.MILLISECONDS.toNanos(spacingMillis);
        int count = locations.size() * connections;
        List<AtomicLong> numbers =
                Stream.generate(AtomicLong::new).limit(bed.network().size()).toList();
        List<List<Recorded>> all = Parallel.times(count, number -> {
            Pause.until(start + spacing * number / count);
            int location = locations.get(number % locations.size());
            return converse(
                    location,
                    number / locations.size(),
                    numbers.get(location),
                    start + TimeUnit.MILLISECONDS.toNanos(millis));
        });
        return all.stream().flatMap(List::stream).toList();
    }

    /// @param numbers counts the commands of the location
    private List<Recorded> converse(int location, int connection, AtomicLong numbers, long endNanos)
            throws InterruptedException {
        List<Item> items = itemsOf(location, connection);
        Item hot = hotItem();
        RandomGenerator random = new SplittableRandom();
        List<Recorded> recorded = new ArrayList<>();
        // Reads and writes each take turns over the keys, so that both meet all leaders equally often.
        int reads = connection;
        int writes = connection;
        try (Client client = bed.client(location)) {
            while (System.nanoTime() - endNanos < 0) {
                boolean isRead = mix.isRead(numbers.getAndIncrement());
                Item own = items.get((isRead ? reads++ : writes++) % items.size());
                Item item = 100 * random.nextDouble() < mix.contentionPercent() ? hot : own;
                client.send(item, isRead ? null : bed.nextValue(), random.nextDouble() < tracedShare);
                recorded.add(client.receive());
                Pause.until(recorded.getLast().sentNanos() + TimeUnit.MILLISECONDS.toNanos(spacingMillis));
            }
        }
        return recorded;
    }
}
