package io.murmur.lab.experiment;

import io.murmur.lab.Experiment;
import io.murmur.lab.Testbed;
import io.murmur.lab.TradeOff;
import io.murmur.lab.TradeOff.Column;
import io.murmur.lab.TradeOff.Row;
import io.murmur.lab.TradeOff.Unit;
import io.murmur.lab.local.FakeTime;
import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.lab.probe.Waits;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Shows what a fast clock does to concurrent writes in `passive` namespaces. While one node is cut off, a key is
/// written there, and then at another node. The second write is lost if `KV.GET` does not return it once the
/// replicas agree. This runs with the right clock first, and then with that node's clock ahead.
///
/// @param aheadMillis the error of the wrong clock
public record WrongClock(long aheadMillis, FakeTime fakeTime) implements Experiment {

    private static final int FAST_NODE = 0;
    private static final int OTHER_NODE = 1;
    private static final int KEYS = 12;

    /// The time between the two writes of a key. It makes sure that right clocks give them different timestamps.
    private static final long GAP_MILLIS = 5;

    /// The values of the setting `conflict`. Each is also the name of its namespace.
    private static final String LAST_WRITER = "last-writer";

    private static final String SIBLINGS = "siblings";

    private static final Column KEYS_WRITTEN = new Column("keys", "keys written twice", Unit.COUNT);
    private static final Column LOST = new Column("lost", "later write lost", Unit.COUNT);
    private static final Column BOTH_KEPT = new Column("bothKept", "both values kept", Unit.COUNT);

    @Override
    public String activity() {
        return "setting a clock wrong";
    }

    @Override
    public String settings() {
        return namespace(LAST_WRITER) + namespace(SIBLINGS);
    }

    private static String namespace(String conflict) {
        return Protocol.PASSIVE.hocon(conflict) + "\nmurmur.namespaces." + conflict + ".conflict = " + conflict + "\n";
    }

    @Override
    public TradeOff run(Testbed testbed, List<Protocol> protocols) throws IOException, InterruptedException {
        Row lastWriter = measure(testbed, LAST_WRITER, "right");
        Row siblings = measure(testbed, SIBLINGS, "right");
        testbed.restart(FAST_NODE, fakeTime.ahead(aheadMillis));
        requireWrongClock(testbed);
        Row wrongLastWriter = measure(testbed, LAST_WRITER, "wrong");
        Row wrongSiblings = measure(testbed, SIBLINGS, "wrong");
        testbed.restart(FAST_NODE, Map.of());
        List<String> locations = testbed.network().locations();
        return new TradeOff(
                "wrong-clock",
                "A wrong clock",
                locations.get(FAST_NODE) + " is cut off, and its wrong clock is " + aheadMillis
                        + " ms ahead. Each passive key is written there, then in " + locations.get(OTHER_NODE) + ".",
                List.of(KEYS_WRITTEN, LOST, BOTH_KEPT),
                List.of(lastWriter, wrongLastWriter, siblings, wrongSiblings),
                siblings.isZero(LOST) && wrongSiblings.isZero(LOST));
    }

    /// Checks that the clock is ahead. A library that could not be loaded only causes a line in the node's log, and
    /// the result would then claim that a wrong clock is harmless.
    private void requireWrongClock(Testbed testbed) throws IOException, InterruptedException {
        // A right clock is never ahead of the time at which its reply arrives.
        Waits.until(() -> testbed.inspector().localTime(FAST_NODE).isAfter(Instant.now())
                ? null
                : fakeTime.library() + " has not changed the clock of the node");
    }

    private static Row measure(Testbed testbed, String conflict, String clock)
            throws IOException, InterruptedException {
        List<Recorded> laterWrites = writeOnBothSides(testbed, conflict, clock);
        List<List<String>> values = Parallel.map(laterWrites, write -> agreedValues(testbed, write.item()));
        int lost = 0;
        for (int i = 0; i < laterWrites.size(); i++) {
            lost += values.get(i).containsAll(laterWrites.get(i).values()) ? 0 : 1;
        }
        return Row.of(conflict + ", " + clock + " clock")
                .with(KEYS_WRITTEN, laterWrites.size())
                .with(LOST, lost)
                .with(BOTH_KEPT, (double)
                        values.stream().filter(kept -> kept.size() > 1).count());
    }

    /// Returns the later write of each key whose two writes were both acknowledged.
    private static List<Recorded> writeOnBothSides(Testbed testbed, String namespace, String series)
            throws InterruptedException {
        List<Recorded> laterWrites = new ArrayList<>();
        testbed.cluster().proxy().isolate(FAST_NODE, true);
        try (Client first = testbed.client(FAST_NODE);
                Client second = testbed.client(OTHER_NODE)) {
            for (int number = 0; number < KEYS; number++) {
                Item item = new Item(Protocol.PASSIVE, List.of(namespace + ":" + series + number));
                Recorded earlier = first.write(item, testbed.nextValue());
                Pause.millis(GAP_MILLIS);
                Recorded later = second.write(item, testbed.nextValue());
                if (earlier.isAcknowledged() && later.isAcknowledged()) {
                    laterWrites.add(later);
                }
            }
        } finally {
            testbed.cluster().proxy().isolate(FAST_NODE, false);
        }
        return laterWrites;
    }

    /// Waits until all replicas have stored the same versions of a key, and returns the values that a client reads.
    private static List<String> agreedValues(Testbed testbed, Item item) throws IOException, InterruptedException {
        Waits.until(() -> testbed.isEqualEverywhere(item) ? null : "the replicas of " + item.key() + " differ");
        try (Client client = testbed.client(OTHER_NODE)) {
            Recorded read = client.read(item);
            if (!read.isAcknowledged()) {
                throw new IOException(item.key() + " cannot be read: " + read.error());
            }
            return read.values();
        }
    }
}
