package io.murmur.load.operator;

import io.murmur.load.drill.NumberedCollection;
import io.murmur.load.drill.NumberedCollection.DataType;
import io.murmur.load.target.Caller;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An application with a hash, a set and a sorted set in one leaderless namespace, all large enough to have a row for
/// each element. Clients add and remove elements concurrently, and keep the sizes steady. Each element is added once
/// and removed at most once, so a [Ledger] can judge it. Times are those of [System#nanoTime]. Thread-safe.
public final class RowCollections implements Application {

    private static final int SMALL_ELEMENTS = 300;
    private static final int ELEMENT_BYTES = 16;

    /// Of this many removals, one picks an early element, which may be in the head of the collection.
    private static final int REMOVALS_PER_EARLY = 10;

    private final String prefix;
    private final List<Tracked> collections;
    private final Tracked large;
    private volatile boolean isOpen;

    /// @param prefix the prefix of the keys, which selects the namespace
    /// @param largeType the collection that has `elements` elements, and gets most writes
    public RowCollections(String prefix, DataType largeType, int elements) {
        this.prefix = prefix;
        large = new Tracked(prefix, largeType, elements);
        collections = Stream.of(DataType.values())
                .map(type -> type == largeType ? large : new Tracked(prefix, type, SMALL_ELEMENTS))
                .toList();
    }

    @Override
    public String name() {
        return "the collections " + prefix + "rows-*";
    }

    boolean isIn(Kind kind) {
        return prefix.equals(kind.key(""));
    }

    @Override
    public void operate(Caller caller, RandomGenerator random) throws IOException {
        if (isOpen) {
            Tracked one = random.nextBoolean() ? large : collections.get(random.nextInt(collections.size()));
            one.change(caller, random);
        }
    }

    /// Fills each collection to its size, and adds at least one element.
    @Override
    public void check(Caller caller) throws IOException {
        for (Tracked one : collections) {
            do {
                int size = one.size.get();
                one.add(
                        caller,
                        size < NumberedCollection.ADDED_SINGLY
                                ? 1
                                : Math.clamp(one.goal - (long) size, 1, NumberedCollection.BATCH));
            } while (one.size.get() < one.goal);
        }
        isOpen = true;
    }

    /// Sets the size to which the next [#check] fills all collections.
    public void resize(int elements) {
        collections.forEach(one -> one.goal = elements);
    }

    /// Reads all collections while no client is active. They must reflect all writes that were acknowledged before
    /// `beganNanos`.
    ///
    /// @param reader the place of the read, for the report
    public void read(Caller caller, long beganNanos, String reader) throws IOException {
        for (Tracked one : collections) {
            Map<Integer, Long> shown =
                    one.collection.read(caller).stream().boxed().collect(Collectors.toMap(number -> number, _ -> 1L));
            one.ledger.judge(0, beganNanos, shown, "from " + one.collection.key() + " " + reader);
            one.largestRead.accumulateAndGet(shown.size(), Math::max);
        }
    }

    /// Returns the approximate size of all elements.
    long bytes() {
        return ELEMENT_BYTES
                * collections.stream().mapToLong(one -> one.size.get()).sum();
    }

    @Override
    public void acceptLoss() {
        // Only the writes after a known time may be lost. Ledgers passes it to acceptLossSince.
    }

    void acceptLossSince(long nanos) {
        collections.forEach(one -> one.ledger.acceptLoss(nanos));
    }

    @Override
    public List<String> violations() {
        return collections.stream()
                .flatMap(one -> one.ledger.violations().stream().limit(1))
                .toList();
    }

    @Override
    public String summary() {
        return collections.stream().map(Tracked::summary).collect(Collectors.joining("; "));
    }

    private static final class Tracked {
        private final NumberedCollection collection;
        private final Ledger ledger = Ledger.ofOnePage();

        /// The acknowledged additions minus the acknowledged removals.
        private final AtomicInteger size = new AtomicInteger();

        private final AtomicInteger largestRead = new AtomicInteger();
        private volatile int goal;

        Tracked(String prefix, DataType type, int goal) {
            this.collection = new NumberedCollection(type, prefix + "rows-" + type);
            this.goal = goal;
        }

        void change(Caller caller, RandomGenerator random) throws IOException {
            if (size.get() < goal) {
                add(caller, 1);
                return;
            }
            int fields = ledger.fields();
            int range = random.nextInt(REMOVALS_PER_EARLY) == 0 ? NumberedCollection.ADDED_SINGLY : fields;
            Ledger.Write write = ledger.beginDelete(fields - 1 - random.nextInt(range));
            // A replica that has not received the element yet replies 0, which guarantees nothing.
            if (write != null
                    && send(caller, List.of(write), collection.remove(write.field(), write.field() + 1))
                            .equals("1")) {
                ledger.end(write, Ledger.Outcome.ACKNOWLEDGED);
                size.decrementAndGet();
            }
        }

        void add(Caller caller, int count) throws IOException {
            List<Ledger.Write> writes = ledger.beginIncrements(count);
            int first = writes.getFirst().field();
            send(caller, writes, collection.add(first, first + count));
            writes.forEach(write -> ledger.end(write, Ledger.Outcome.ACKNOWLEDGED));
            size.addAndGet(count);
        }

        private String send(Caller caller, List<Ledger.Write> writes, String[] command) throws IOException {
            try {
                return String.valueOf(caller.call(command));
            } catch (RespClient.RefusedException refused) {
                if (refused.isNotExecuted()) {
                    writes.forEach(write -> ledger.end(write, Ledger.Outcome.REFUSED));
                }
                throw refused;
            }
        }

        String summary() {
            Ledger.Totals totals = ledger.totals();
            return collection.type() + " of up to " + largestRead + " read " + totals.reads() + " times ("
                    + totals.deleted() + " removed, " + totals.unknown() + " unknown, " + totals.excused()
                    + " within an accepted loss)";
        }
    }
}
