package io.murmur.it;

import static io.murmur.it.KeyMoveType.withKey;
import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.it.KeyMoveType.Read;
import io.murmur.load.target.Caller;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One client at each node, which writes keys of the given types in two databases. Each key has only one client, so
/// every read must show exactly the acknowledged writes.
///
/// A key gets elements, loses some, may get an expiry time, and is finally deleted or left alone. After a write with an
/// unknown outcome, the client leaves the key alone too. It may then have the content before or after that write.
final class KeyMoveWriters implements AutoCloseable {

    static final List<Integer> DATABASES = List.of(0, 5);

    private static final int WRITES_PER_KEY = 30;
    private static final int WRITE_THAT_SETS_EXPIRY = 6;
    private static final int WRITES_PER_REMOVAL = 4;
    private static final int WRITES_PER_DELETE = 15;

    /// A leaderless collection has a row for each element from 65 elements on.
    private static final int LARGE_ELEMENTS = 200;

    /// What a key holds. Without numbers, it does not exist.
    private record Content(List<Integer> numbers, boolean expires) {
        static final Content ABSENT = new Content(List.of(), false);

        List<Read> reads(KeyMoveType type) {
            Read expiry = new Read("PEXPIRETIME", numbers.isEmpty() ? -2 : expires ? KeyMoveType.EXPIRY : -1);
            return numbers.isEmpty()
                    ? List.of(expiry)
                    : Stream.concat(Stream.of(expiry), type.reads(numbers).stream())
                            .toList();
        }
    }

    private record Write(String command, Content result) {}

    /// @param isLarge whether the first write creates many elements
    private record Shape(KeyMoveType type, boolean isLarge, int database) {}

    /// @param possible one content, or two after a write with an unknown outcome
    private record Tracked(Shape shape, String name, int writes, List<Content> possible) {}

    private final KeyMoveCluster cluster;
    private final List<Writer> writers;
    private final KeyMoveClients clients;
    private volatile boolean mayReadStale;

    /// @param prefix the start of the names of the keys
    KeyMoveWriters(KeyMoveCluster cluster, String prefix, List<KeyMoveType> types) {
        this.cluster = cluster;
        List<Shape> shapes = new ArrayList<>();
        for (int database : DATABASES) {
            for (KeyMoveType type : types) {
                shapes.add(new Shape(type, false, database));
                if (KeyMoveType.COLLECTIONS.contains(type)) {
                    shapes.add(new Shape(type, true, database));
                }
            }
        }
        writers = IntStream.range(0, KeyMoveCluster.NODES)
                .mapToObj(node -> new Writer(node, prefix + node, shapes))
                .toList();
        clients = new KeyMoveClients(writers);
    }

    /// A `passive` namespace promises only that a read shows a write after some time.
    void allowStaleReads(boolean isAllowed) {
        mayReadStale = isAllowed;
    }

    /// Waits until each client has read and written each of its current keys again.
    void awaitRound() throws InterruptedException, ExecutionException {
        clients.awaitOperations(writers.getFirst().current.size() + 1);
    }

    void stop() throws InterruptedException, ExecutionException {
        clients.stop();
    }

    /// Reads all keys that the stopped clients have ever written, each through another node than its client's.
    void assertContents() {
        for (Writer writer : writers) {
            for (int database : DATABASES) {
                assertContents((writer.node + 1) % KeyMoveCluster.NODES, database, writer.keysIn(database));
            }
        }
    }

    private void assertContents(int node, int database, List<Tracked> keys) {
        try (Caller caller = cluster.caller(node, database)) {
            for (Tracked key : keys) {
                await("a read of " + key.name(), KeyMoveCluster.LIMIT, () -> check(caller, key));
            }
        }
    }

    /// Deletes all keys of the stopped clients.
    void deleteKeys() {
        for (Writer writer : writers) {
            for (int database : DATABASES) {
                var _ = cluster.ask(
                        writer.node,
                        database,
                        writer.keysIn(database).stream()
                                .map(key -> List.of("DEL", key.name()))
                                .toList());
            }
        }
    }

    /// Reads a key, and fails if it has none of its possible contents. Returns false if the read must be retried.
    private boolean check(Caller caller, Tracked key) {
        boolean mayBeStale = mayReadStale;
        List<String> differences = new ArrayList<>();
        try {
            if (!caller.connect()) {
                return false;
            }
            for (Content content : key.possible()) {
                String difference = differenceOf(caller, key, content);
                if (difference.isEmpty()) {
                    return true;
                }
                differences.add(difference);
            }
        } catch (IOException failed) {
            KeyMoveCluster.requireDocumented(failed);
            return false;
        }
        if (!mayBeStale) {
            assertEquals(List.of(), differences, key.name() + " " + key.shape() + " after write " + key.writes());
        }
        return false;
    }

    private static String differenceOf(Caller caller, Tracked key, Content content) throws IOException {
        List<Read> reads = content.reads(key.shape().type());
        var replies = caller.callAll(
                reads.stream().map(read -> withKey(read.command(), key.name())).toList());
        for (int index = 0; index < reads.size(); index++) {
            Read read = reads.get(index);
            String reply = String.valueOf(replies.get(index));
            if (!read.accepts(reply)) {
                return (read.command() + " returned " + reply + " instead of " + read.expected()).replace('\n', ' ');
            }
        }
        return "";
    }

    @Override
    public void close() {
        clients.close();
    }

    private final class Writer implements KeyMoveClients.Client {
        private final int node;
        private final String prefix;
        private final SplittableRandom random;
        private final List<Caller> callers;
        private final List<Tracked> current = new ArrayList<>();
        private final List<Tracked> finished = new ArrayList<>();
        private int turn;

        Writer(int node, String prefix, List<Shape> shapes) {
            this.node = node;
            this.prefix = prefix;
            this.random = new SplittableRandom(node);
            this.callers = DATABASES.stream()
                    .map(database -> cluster.caller(node, database))
                    .toList();
            shapes.forEach(shape -> current.add(newKey(shape)));
        }

        /// The databases have keys with the same names.
        private Tracked newKey(Shape shape) {
            long number =
                    finished.stream().filter(key -> key.shape().equals(shape)).count();
            String name = prefix + ":" + shape.type() + (shape.isLarge() ? "-large:" : ":") + number;
            return new Tracked(shape, name, 0, List.of(Content.ABSENT));
        }

        List<Tracked> keysIn(int database) {
            return Stream.concat(finished.stream(), current.stream())
                    .filter(key -> key.shape().database() == database)
                    .toList();
        }

        @Override
        public boolean operate() {
            Tracked key = current.get(turn);
            Caller caller = callers.get(DATABASES.indexOf(key.shape().database()));
            if (!check(caller, key)) {
                return false;
            }
            Content before = key.possible().getFirst();
            Write write = nextWrite(key, before);
            try {
                var _ = caller.call(withKey(write.command(), key.name()).toArray(String[]::new));
            } catch (IOException failed) {
                KeyMoveCluster.requireDocumented(failed);
                if (!KeyMoveCluster.isNotExecuted(failed)) {
                    finish(new Tracked(key.shape(), key.name(), key.writes(), List.of(before, write.result())));
                }
                return false;
            }
            Tracked written = new Tracked(key.shape(), key.name(), key.writes() + 1, List.of(write.result()));
            if (write.result().numbers().isEmpty() || written.writes() > WRITES_PER_KEY) {
                finish(written);
            } else {
                current.set(turn, written);
            }
            turn = (turn + 1) % current.size();
            return true;
        }

        private void finish(Tracked key) {
            finished.add(key);
            current.set(turn, newKey(key.shape()));
        }

        private Write nextWrite(Tracked key, Content content) {
            KeyMoveType type = key.shape().type();
            List<Integer> numbers = content.numbers();
            int number = key.writes() + 1;
            if (number == 1 && key.shape().isLarge()) {
                List<Integer> filling = KeyMoveType.filling(LARGE_ELEMENTS);
                return new Write(type.fill(filling), new Content(filling, false));
            } else if (number == WRITE_THAT_SETS_EXPIRY && random.nextBoolean()) {
                return new Write("PEXPIREAT " + KeyMoveType.EXPIRY, new Content(numbers, true));
            } else if (number > 1 && random.nextInt(WRITES_PER_DELETE) == 0) {
                // Keys are deleted at different ages, so that each move meets some deletes.
                return new Write("DEL", Content.ABSENT);
            } else if (number % WRITES_PER_REMOVAL == 0 && type.canRemove()) {
                return new Write(
                        type.remove(numbers.getFirst()),
                        new Content(List.copyOf(numbers.subList(1, numbers.size())), content.expires()));
            }
            return new Write(
                    type.add(number),
                    new Content(
                            Stream.concat(numbers.stream(), Stream.of(number)).toList(), content.expires()));
        }

        @Override
        public void close() {
            callers.forEach(Caller::close);
        }
    }
}
