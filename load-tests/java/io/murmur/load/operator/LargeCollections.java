package io.murmur.load.operator;

import io.murmur.load.target.Caller;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

/// An application with a hash, a sorted set and a list of many pages in one `raft` namespace. It changes them element
/// by element and in bulk, and compares every reply and every whole collection with a [CollectionLedger].
///
/// The clients of all nodes take turns, so only one command is in flight. A command without a reply could still take
/// effect at any later time. Therefore all commands carry a fencing token, and a read of a whole collection raises it.
final class LargeCollections implements Application {

    static final List<Kind> KINDS = List.of(Kind.TOGETHER, Kind.SPREAD);

    /// Of this many operations, one reads a whole collection.
    private static final int OPERATIONS_PER_READ = 50;

    private record Tracked(CollectionType type, String key, CollectionLedger ledger) {}

    private final Kind kind;
    private final int size;
    private final List<Tracked> collections;
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final RandomGenerator filling = new SplittableRandom(1);

    /// Guards the ledgers and the following fields. It is held while a command is in flight.
    private final Lock turn = new ReentrantLock();

    private boolean isOpen;
    private long token;
    private long steps;
    private long unknown;
    private long reads;
    private long setBack;

    /// @param size the usual number of elements in each collection
    LargeCollections(Kind kind, int size) {
        this.kind = kind;
        this.size = size;
        collections = Arrays.stream(CollectionType.values())
                .map(type -> new Tracked(type, kind.key("large-" + type), new CollectionLedger()))
                .toList();
    }

    @Override
    public String name() {
        return "the large collections in " + kind.namespace();
    }

    @Override
    public void operate(Caller caller, RandomGenerator random) throws IOException {
        if (!turn.tryLock()) {
            return;
        }
        try {
            Tracked one = collections.get(random.nextInt(collections.size()));
            if (!isOpen || one.ledger().isLost()) {
                return;
            }
            if (!one.ledger().isSettled() || random.nextInt(OPERATIONS_PER_READ) == 0) {
                settle(caller, one);
            } else if (isSmall(one)) {
                run(caller, one, one.type().grow(one.key(), one.ledger().content(), size, random));
            } else {
                run(caller, one, one.type().next(one.key(), one.ledger().content(), size, random));
            }
        } finally {
            turn.unlock();
        }
    }

    @Override
    public void check(Caller caller) throws IOException {
        turn.lock();
        try {
            for (Tracked one : collections) {
                settle(caller, one);
                while (isSmall(one)) {
                    run(caller, one, one.type().grow(one.key(), one.ledger().content(), size, filling));
                }
                one.ledger().forgetOlderContents();
            }
            isOpen = true;
        } finally {
            turn.unlock();
        }
    }

    /// Checks a restored backup, which must have all commands that were acknowledged before `beganNanos`.
    void checkCopy(Caller caller, long beganNanos) throws IOException {
        turn.lock();
        try {
            for (Tracked one : collections) {
                List<String> shown =
                        one.type().contentOf(call(caller, one.type().read(one.key())));
                report(one, one.ledger().judgeCopy(shown, beganNanos));
                reads++;
            }
        } finally {
            turn.unlock();
        }
    }

    /// Returns the size of all elements.
    long bytes() {
        turn.lock();
        try {
            return collections.stream()
                    .flatMap(one -> one.ledger().content().stream())
                    .mapToLong(String::length)
                    .sum();
        } finally {
            turn.unlock();
        }
    }

    private boolean isSmall(Tracked one) {
        return one.type().elements(one.ledger().content()) < size * 3L / 4;
    }

    private void run(Caller caller, Tracked one, CollectionType.Step step) throws IOException {
        one.ledger().begin(step.content());
        String reply;
        try {
            reply = fenced(caller, step.command());
        } catch (IOException failed) {
            if (failed instanceof RespClient.RefusedException refused && refused.isNotExecuted()) {
                one.ledger().end(false, System.nanoTime());
            } else {
                unknown++;
            }
            throw failed;
        }
        one.ledger().end(true, System.nanoTime());
        steps++;
        expect(one, step.command(), step.reply(), reply);
    }

    private void settle(Caller caller, Tracked one) throws IOException {
        token++;
        List<String> shown = one.type().contentOf(fenced(caller, one.type().read(one.key())));
        setBack += one.ledger().isLost() && !shown.equals(one.ledger().content()) ? 1 : 0;
        report(one, one.ledger().settle(shown, System.nanoTime()));
        reads++;
        List<String> count = one.type().count(one.key());
        expect(one, count, Integer.toString(one.type().elements(shown)), call(caller, count));
    }

    private String fenced(Caller caller, List<String> command) throws IOException {
        return call(caller, CollectionType.join(List.of("KV.FENCE", Long.toString(token)), command));
    }

    private static String call(Caller caller, List<String> command) throws IOException {
        return String.valueOf(caller.call(command.toArray(String[]::new)));
    }

    private void expect(Tracked one, List<String> command, String expected, String reply) {
        if (!reply.equals(expected)) {
            report(one, command.getFirst() + " returned " + reply + " instead of " + expected);
        }
    }

    private void report(Tracked one, String violation) {
        if (!violation.isEmpty()) {
            violations.add(one.key() + " at " + OperatorDrill.timeOfDay() + ": " + violation);
        }
    }

    /// Waits for the command in flight, so that it cannot run on the older data after the recovery.
    @Override
    public void acceptLoss() {
        turn.lock();
        try {
            collections.forEach(one -> one.ledger().acceptLoss());
        } finally {
            turn.unlock();
        }
    }

    @Override
    public List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public String summary() {
        turn.lock();
        try {
            return steps + " replies and " + reads + " whole collections judged, " + unknown + " outcomes unknown; "
                    + setBack + " collections set back by an accepted loss";
        } finally {
            turn.unlock();
        }
    }
}
