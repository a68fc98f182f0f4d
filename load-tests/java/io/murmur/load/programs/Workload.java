package io.murmur.load.programs;

import io.murmur.load.programs.LibraryClient.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The work of two clients of a library on one of its stores. Each client changes only the entries that it owns, and
/// they share the counters. A client is identified by its *side*, 0 or 1. The sides may work concurrently.
final class Workload {
    private static final String COUNTERS = "counters";
    private static final int PAGE = 100;

    /// The state of one client.
    private static final class Side {
        final LibraryClient client;
        final SplittableRandom random;
        List<String> owned = new ArrayList<>();
        int writes;
        boolean mayLag;

        Side(LibraryClient client, int seed) {
            this.client = client;
            this.random = new SplittableRandom(seed);
        }

        List<String> take(int count) {
            return IntStream.range(0, Math.min(count, owned.size()))
                    .mapToObj(_ -> owned.remove(random.nextInt(owned.size())))
                    .toList();
        }
    }

    private final String store;
    private final List<Side> sides;
    private final Consumer<String> faults;
    private final StoreLedger ledger = new StoreLedger();

    /// @param faults receives each wrong value, and each error outside of a turn
    Workload(String store, List<LibraryClient> clients, Consumer<String> faults) {
        this.store = store;
        this.sides = List.of(new Side(clients.get(0), 0), new Side(clients.get(1), 1));
        this.faults = fault -> faults.accept(this + ": " + fault);
    }

    /// Adds, changes, deletes and reads some entries, or increments two counters.
    ///
    /// @param phase the name of a counter that both sides begin in this phase
    /// @param mayLag whether a network partition may cut the client off from a write that only another node has.
    ///     The client then leaves its writes alone, and only the audit reads them.
    /// @return the errors that the library has reported
    List<String> takeTurn(int side, String phase, boolean mayLag) throws IOException {
        Side own = sides.get(side);
        own.mayLag = mayLag;
        List<Reply> replies = new ArrayList<>();
        if (store.equals(COUNTERS)) {
            replies.add(count(own, "lasting"));
            replies.add(count(own, phase));
        } else {
            replies.add(create(own, 1));
            replies.add(create(own, 3));
            List<String> updated = own.take(1);
            List<String> deleted = own.take(1 + own.random.nextInt(2));
            if (!deleted.isEmpty()) {
                replies.add(update(own, updated));
                replies.add(record(deleted, StoreLedger.ABSENT, own.client.ask(store, "delete", deleted)));
            }
            if (!deleted.isEmpty() && !mayLag) {
                replies.add(read(own, updated));
                replies.add(read(own, deleted));
            }
        }
        return replies.stream()
                .filter(reply -> reply.error() != null)
                .map(reply -> this + ": " + reply.error())
                .toList();
    }

    private Reply count(Side own, String key) throws IOException {
        Reply reply = own.client.ask(store, "count", List.of(key));
        int acknowledged = reply.error() == null ? 1 : 0;
        ledger.count(key, acknowledged, 1 - acknowledged + reply.cuts());
        return reply;
    }

    private String nextValue(Side own) {
        return "v" + sides.indexOf(own) + "-" + own.writes++;
    }

    private static List<String> withValue(String value, List<String> keys) {
        List<String> words = new ArrayList<>(keys);
        words.addFirst(value);
        return words;
    }

    private Reply create(Side own, int count) throws IOException {
        String value = nextValue(own);
        List<String> keys =
                IntStream.range(0, count).mapToObj(i -> value + "-" + i).toList();
        Reply reply = own.client.ask(store, "create", withValue(value, keys));
        return keep(own, reply.words(), value, reply);
    }

    private Reply update(Side own, List<String> keys) throws IOException {
        String value = nextValue(own);
        return keep(own, keys, value, own.client.ask(store, "update", withValue(value, keys)));
    }

    /// Records a write. The client stops changing entries that have an attempt without a reply, so that the ledger
    /// allows few values for them.
    private Reply keep(Side own, List<String> keys, String value, Reply reply) {
        if (reply.error() == null && reply.cuts() == 0 && !own.mayLag) {
            own.owned.addAll(keys);
        }
        return record(keys, value, reply);
    }

    private Reply record(List<String> keys, String value, Reply reply) {
        if (reply.error() != null || reply.cuts() > 0) {
            keys.forEach(key -> ledger.attempt(key, value));
        }
        if (reply.error() == null) {
            keys.forEach(key -> ledger.acknowledge(key, value));
        }
        return reply;
    }

    private Reply read(Side own, List<String> keys) throws IOException {
        Reply reply = own.client.ask(store, "read", keys);
        if (reply.error() == null) {
            for (int i = 0; i < keys.size(); i++) {
                ledger.judge(keys.get(i), reply.words().get(i)).ifPresent(faults);
            }
        }
        return reply;
    }

    private Reply require(Reply reply) {
        if (reply.error() != null) {
            faults.accept(reply.error());
        }
        return reply;
    }

    /// Lets one side clear the store, if it is a cache. That side must be able to read all entries.
    void clear(int side) throws IOException {
        if (store.equals("cache")) {
            record(
                    ledger.keys(),
                    StoreLedger.ABSENT,
                    require(sides.get(side).client.ask(store, "clear", List.of())));
            sides.forEach(each -> each.owned.clear());
        }
    }

    /// Lets the two sides of a network partition change the same entries, which both must already have. Of two updates,
    /// either wins. An update wins over a delete, but a store may treat what remains of a hash as missing.
    void conflict() throws IOException {
        if (store.equals(COUNTERS)) {
            return;
        }
        Side one = sides.get(0);
        Side other = sides.get(1);
        String updated = one.owned.removeFirst();
        String deleted = one.owned.removeFirst();
        for (String key : List.of(updated, deleted)) {
            require(update(other, List.of(key)));
            other.owned.remove(key);
        }
        String value = nextValue(one);
        require(one.client.ask(store, "update", List.of(value, updated)));
        ledger.acknowledgeConcurrent(updated, value);
        require(one.client.ask(store, "delete", List.of(deleted)));
        if (one.client.title().equals("Spring Session")) {
            ledger.acknowledge(deleted, StoreLedger.ABSENT);
        }
    }

    /// Reads all entries and counters on both sides, which must get the same values. Then the sides exchange their
    /// entries.
    void audit() throws IOException {
        List<String> keys = ledger.keys();
        for (int from = 0; from < keys.size(); from += PAGE) {
            List<String> page = keys.subList(from, Math.min(from + PAGE, keys.size()));
            compare(page, require(read(sides.get(0), page)), require(read(sides.get(1), page)));
        }
        for (String key : ledger.counterKeys()) {
            compare(List.of(key), total(sides.get(0), key), total(sides.get(1), key));
        }
        List<String> first = sides.get(0).owned;
        sides.get(0).owned = sides.get(1).owned;
        sides.get(1).owned = first;
    }

    private Reply total(Side own, String key) throws IOException {
        Reply reply = require(own.client.ask(store, "total", List.of(key)));
        reply.words().forEach(total -> ledger.judgeTotal(key, total).ifPresent(faults));
        return reply;
    }

    private void compare(List<String> keys, Reply one, Reply other) {
        IntStream.range(0, Math.min(one.words().size(), other.words().size()))
                .filter(i -> !one.words().get(i).equals(other.words().get(i)))
                .forEach(i -> faults.accept("the sides read different values of " + keys.get(i)));
    }

    String summary() {
        return this + ": " + ledger.summary();
    }

    @Override
    public String toString() {
        return sides.getFirst().client.title() + ", " + store;
    }
}
