package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.AsyncCommands;
import io.murmur.client.ClientSettings;
import io.murmur.client.Codec;
import io.murmur.client.Delays;
import io.murmur.client.Keys;
import io.murmur.client.Lock;
import io.murmur.client.Message;
import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import io.murmur.client.NotExecutedException;
import io.murmur.client.Session;
import io.murmur.client.Subscriber;
import io.murmur.client.Subscription;
import io.murmur.client.data.ScanOptions;
import io.murmur.client.reply.Reply;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the Java client against three nodes in this process. All tests share the cluster, and each test uses its own
/// keys.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("JavaClientPathTest")
final class JavaClientPathTest {
    private static final Duration LEASE = Duration.ofSeconds(60);

    record Cart(Set<String> items) {
        static Cart with(@Nullable Cart cart, String item) {
            return new Cart(Set.of(item)).union(cart == null ? new Cart(Set.of()) : cart);
        }

        Cart union(Cart other) {
            return new Cart(Stream.concat(items.stream(), other.items.stream()).collect(Collectors.toSet()));
        }
    }

    private OperatedNodes nodes;
    private MurmurClient db;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        nodes = new OperatedNodes(
                folder,
                OperatedNodes.ALL_PROTOCOLS
                        + "murmur.namespaces { active.conditions = best-effort, passive.conditions = best-effort }\n");
        nodes.formOrGrow();
        nodes.writeAll(1, "value");
        nodes.awaitFeature("leaderless-commands");
        db = connect("");
    }

    @AfterAll
    void stop() throws IOException {
        db.close();
        nodes.close();
    }

    private MurmurClient connect(String options) {
        return MurmurClient.connect(
                ClientSettings.builder().url(nodes.url(1) + options).build());
    }

    /// One command makes the node refuse its batch, and one is no merging write.
    @ParameterizedTest
    @CsvSource({"active:, 0", "passive:, 0", "active:, 3"})
    void pipelinesWritesOfOneLeaderlessKeyInOrder(String prefix, int database) {
        try (MurmurClient client = connect("&database=" + database)) {
            AsyncCommands pipeline = client.pipeline();
            String key = prefix + "history";
            List<CompletableFuture<Long>> lengths = new ArrayList<>();
            IntStream.range(0, 100).forEach(i -> lengths.add(pipeline.rpush(key, "v" + i)));
            var invalid = pipeline.call("LTRIM", key);
            IntStream.range(100, 200).forEach(i -> lengths.add(pipeline.rpush(key, "v" + i)));
            CompletableFuture<String> popped = pipeline.rpop(key);

            assertEquals(
                    LongStream.rangeClosed(1, 200).boxed().toList(),
                    lengths.stream().map(CompletableFuture::join).toList());
            assertInstanceOf(
                    NotExecutedException.class,
                    assertThrows(CompletionException.class, invalid::join).getCause());
            assertEquals("v199", popped.join());
        }
    }

    private static void inParallel(int threads, Runnable task) throws Exception {
        try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Object> each : pool.invokeAll(Collections.nCopies(threads, Executors.callable(task)))) {
                each.get();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "spread:", "paxos:", "active:", "passive:"})
    void servesEveryKindOfNamespace(String prefix) {
        Session session = db.session();
        session.set(prefix + "text", "Zoë", Duration.ofHours(1));
        assertEquals("Zoë", session.get(prefix + "text"));
        assertTrue(session.call("TTL", prefix + "text").asLong() > 3_000);
        assertEquals("Zoë", db.session(session.token()).get(prefix + "text"));
        session.delete(prefix + "text");
        assertFalse(session.exists(prefix + "text"));
        session.set(prefix + "bytes", new byte[] {0, -1, '\r', '\n'});
        assertArrayEquals(new byte[] {0, -1, '\r', '\n'}, session.getBytes(prefix + "bytes"));
        assertEquals(5, db.increment(prefix + "number", 5));
        session.setField(prefix + "hash", "field", 1.5);
        assertEquals("1.5", session.getField(prefix + "hash", "field"));
        assertEquals(
                "WRONGTYPE",
                assertThrows(NotExecutedException.class, () -> session.get(prefix + "hash"))
                        .errorCode());
        assertEquals(
                Reply.string("OK"), db.async().call("SET", prefix + "plain", 1).join());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "spread:", "paxos:", "active:", "passive:"})
    void localSessionReadsItsWritesAlsoInAnotherClient(String prefix) {
        String key = prefix + "local";
        try (MurmurClient other = connect("")) {
            String token = db.session().token();
            for (int i = 0; i < 10; i++) {
                Session writer = db.localSession(token);
                CompletableFuture<Void> written = writer.async().set(key, i);
                assertEquals("" + i, writer.async().get(key).join());
                written.join();
                token = writer.token();
                assertEquals("" + i, other.localSession(token).get(key));
                assertEquals("" + i, other.session(token).get(key));
            }
        }
        assertThrows(NotExecutedException.class, () -> db.localSession("no token"));
    }

    @Test
    void localSessionContinuesAnOrdinarySession() {
        Session ordinary = db.session();
        ordinary.set("passive:handed-over", "first");
        ordinary.set("handed-over", "first");

        Session local = db.localSession(ordinary.token());

        assertEquals("first", local.get("passive:handed-over"));
        assertEquals("first", local.get("handed-over"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "spread:", "paxos:", "active:"})
    void staleReadsCatchUp(String prefix) throws Exception {
        String key = prefix + "stale";
        db.staleReads().set(key, "new");

        assertEquals("new", db.linearizableReads().get(key));
        await("it is read", () -> "new".equals(db.staleReads().get(key)));
        await(
                "it is read with a bound",
                () -> "new".equals(db.staleReads(LEASE).async().get(key).join()));
    }

    @Test
    void rejectsCommandsThatChangeSharedConnectionState() {
        assertThrows(IllegalArgumentException.class, () -> db.call("select", 1));
        assertThrows(IllegalArgumentException.class, () -> db.async().call("MULTI"));
        assertThrows(NotExecutedException.class, () -> db.session("no token"));
        assertEquals(
                "ERR",
                assertThrows(NotExecutedException.class, () -> db.call("NONSENSE"))
                        .errorCode());
    }

    @Test
    void keepsTheOrderOfAPipelineOnEachKey() {
        AsyncCommands pipeline = db.pipeline();
        IntStream.range(0, 200)
                .mapToObj(i -> pipeline.call("RPUSH", "paxos:list" + i % 4, i))
                .toList()
                .forEach(CompletableFuture::join);
        assertEquals(
                IntStream.range(0, 50)
                        .mapToObj(i -> Reply.string("" + (4 * i + 1)))
                        .toList(),
                db.call("LRANGE", "paxos:list1", 0, -1).asList());
    }

    @Test
    void callbacksMayCallTheClient() {
        assertEquals(
                2,
                db.async()
                        .increment("nested", 1)
                        .thenApply(one -> db.increment("nested", one))
                        .join());
    }

    @ParameterizedTest
    @ValueSource(strings = {"active:", "passive:"})
    void leaderlessTransactionRunsAgainAfterAChange(String prefix) {
        String account = prefix + "{bank}account";
        List<String> seen = new ArrayList<>();
        db.increment(account, 1);

        List<Reply> replies = db.transaction(tx -> {
            seen.add(String.valueOf(tx.get(account)));
            if (seen.size() == 1) {
                db.increment(account, 10);
            }
            tx.increment(account, 100);
            tx.increment(prefix + "{bank}transfers", 1);
        });

        assertEquals(List.of(Reply.integer(111), Reply.integer(1)), replies);
        assertEquals("11", seen.getLast());
    }

    @Test
    void retriesTransactionWhenReadKeyChanges() throws Exception {
        db.set("account", 0);
        inParallel(
                4,
                () -> IntStream.range(0, 10)
                        .forEach(i -> db.transaction(tx -> {
                            tx.set("account", Long.parseLong(Objects.requireNonNull(tx.get("account"))) + 1);
                            tx.increment("transfers", 1);
                        })));
        assertEquals(List.of("40", "40"), List.of(db.get("account"), db.get("transfers")));
        assertThrows(
                ArithmeticException.class,
                () -> db.transaction(tx -> {
                    tx.set("account", tx.get("account") + "0");
                    throw new ArithmeticException();
                }));
        assertThrows(
                NotExecutedException.class,
                () -> db.transaction(tx -> {
                    tx.set("account", 0);
                    tx.set("active:other", 0);
                }));
        assertThrows(
                NotExecutedException.class, () -> db.transaction(tx -> tx.add("MSET", "active:a", 0, "active:b", 0)));
        assertEquals(List.of(), db.transaction(tx -> assertEquals("40", tx.get("account"))));
        assertEquals(List.of(Reply.integer(41)), db.transaction(tx -> tx.increment("account", 1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cart-", "paxos:cart-", "active:cart-"})
    void losesNoConcurrentUpdate(String prefix) throws Exception {
        Keys<Cart> carts = db.keys(prefix, Codec.json(Cart.class), Cart::union);
        AtomicInteger items = new AtomicInteger();
        inParallel(
                4,
                () -> IntStream.range(0, 5)
                        .mapToObj(i -> "item" + items.getAndIncrement())
                        .forEach(item -> carts.update("17", cart -> Cart.with(cart, item))));
        assertEquals(20, Objects.requireNonNull(carts.get("17")).items().size());
        assertNull(carts.update("17", cart -> null));
        assertNull(carts.get("17"));
    }

    /// The context of the read contains the fraction that the write supersedes.
    @Test
    void updateKeepsAConcurrentFractionalIncrement() {
        Keys<Double> sums = db.keys("active:sum-", Codec.json(Double.class), Math::max);
        db.call("INCRBYFLOAT", "active:sum-1", "1.25");
        sums.update("1", sum -> {
            db.call("INCRBYFLOAT", "active:sum-1", "0.5");
            return 10 * Objects.requireNonNull(sum);
        });
        assertEquals(13.0, sums.get("1"));
    }

    @Test
    void needsAMergeFunctionWhereThereAreSiblings() {
        assertThrows(IllegalArgumentException.class, () -> db.keys("active:", Codec.json(Cart.class)));
        assertNull(db.keys("paxos:", Codec.json(Cart.class)).get("missing"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"door", "paxos:door"})
    void fencesAnEarlierHolderOfALock(String key) {
        try (Lock first = db.lock(key, LEASE)) {
            assertNull(db.tryLock(key, LEASE, Duration.ZERO));
            first.fenced().set(key + ":data", "first");
            db.delete(key);
            try (Lock second = db.lock(key, LEASE)) {
                assertTrue(second.isHeld() && second.fencingToken() > first.fencingToken());
                assertEquals("first", second.fenced().get(key + ":data"));
                assertEquals(
                        "FENCED",
                        assertThrows(
                                        NotExecutedException.class,
                                        () -> first.fenced().set(key + ":data", "late"))
                                .errorCode());
            }
        }
        assertFalse(db.exists(key));
    }

    @Test
    @Full
    void renewsALockAndReportsItsLoss() throws Exception {
        try (Lock lock = db.lock("renewed", Duration.ofSeconds(6))) {
            long first = db.call("PEXPIRETIME", "renewed").asLong();
            await("it is renewed", () -> db.call("PEXPIRETIME", "renewed").asLong() > first);
            db.delete("renewed");
            lock.lost().get();
            assertFalse(lock.isHeld());
        }
    }

    @Test
    void blockingCallAllowsOtherCallsAndEndsOnInterrupt() throws Exception {
        CompletableFuture<Reply> popped = db.async().call("BLPOP", "jobs", 0);
        db.call("RPUSH", "jobs", "one");
        assertEquals("[jobs, one]", popped.get().toString());
        Thread.currentThread().interrupt();
        assertThrows(MurmurException.class, () -> db.call("BLPOP", "nothing", 0));
        assertTrue(Thread.interrupted());
    }

    @Test
    void reportsLatencyBreakdown() {
        List<Delays> all = new ArrayList<>();
        assertEquals(1, db.traced(all::add).increment("traced", 1));
        db.traced(all::add).set("active:traced", 1);
        assertEquals(List.of("INCRBY", "SET"), all.stream().map(Delays::command).toList());
        assertTrue(
                all.stream()
                        .allMatch(one -> one.network().plus(one.processing()).isPositive()),
                all::toString);
    }

    @Test
    void closeFailsPendingCalls() {
        MurmurClient other = connect("");
        CompletableFuture<Reply> waiting = other.async().call("BLPOP", "never", 0);
        Lock lock = other.lock("abandoned", LEASE);
        other.close();
        assertInstanceOf(
                MurmurException.class,
                assertThrows(CompletionException.class, waiting::join).getCause());
        lock.lost().join();
        assertThrows(NotExecutedException.class, () -> other.get("any"));
    }

    @Test
    void countsOnceAndKeepsSubscriptionsAndScansWhileEachNodeRestartsAtANewPort() throws Exception {
        BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        AtomicInteger gaps = new AtomicInteger();
        Subscriber subscriber = new Subscriber() {
            @Override
            public void onMessage(Message message) {
                heard.add(message.channel() + " " + message.content());
            }

            @Override
            public void onGap() {
                gaps.incrementAndGet();
            }
        };
        List<String> keys = List.of("count", "spread:count", "paxos:count");
        Set<String> unscanned = writeKeysToScan();
        Iterator<String> scan =
                db.scanAll(ScanOptions.ALL.match("*scanned-*").count(5)).iterator();
        AtomicBoolean isOver = new AtomicBoolean();
        try (Subscription _ = db.subscribePattern("news.*", subscriber)) {
            db.publish("news.first", "hello");
            assertEquals("news.first hello", heard.take());
            List<CompletableFuture<Long>> counts =
                    keys.stream().map(key -> count(key, isOver)).toList();
            CompletableFuture<Void> session = CompletableFuture.runAsync(
                    () -> readOwnWrites(db.localSession(), isOver), Thread::startVirtualThread);
            for (int node = 1; node <= 3; node++) {
                nodes.stop(node);
                keys.forEach(key -> db.set(key + "-meanwhile", 1));
                IntStream.range(0, 15).forEach(_ -> unscanned.remove(scan.next()));
                nodes.start(node);
                nodes.awaitInTouch(1, 2, 3);
                awaitClientKnows(node);
            }
            isOver.set(true);
            session.get();
            scan.forEachRemaining(unscanned::remove);
            assertEquals(Set.of(), unscanned);
            for (int i = 0; i < keys.size(); i++) {
                assertEquals(counts.get(i).get(), db.increment(keys.get(i), 0));
            }
            await("the gap is reported", () -> gaps.get() > 0);
            await("it is subscribed again", () -> db.publish("news.last", "again") > 0);
            assertEquals("news.last again", heard.take());
        } finally {
            isOver.set(true);
        }
        await("it is unsubscribed", () -> db.publish("news.none", "x") == 0);
    }

    /// Writes keys into each namespace whose writes reach a majority, and returns their names.
    private Set<String> writeKeysToScan() {
        Set<String> keys = new TreeSet<>();
        for (String prefix : List.of("", "spread:", "paxos:", "active:")) {
            IntStream.range(0, 15).forEach(i -> keys.add(prefix + "scanned-" + i));
        }
        keys.stream().map(key -> db.async().set(key, 1)).toList().forEach(CompletableFuture::join);
        return keys;
    }

    private static void readOwnWrites(Session session, AtomicBoolean isOver) {
        while (!isOver.get()) {
            long count = session.increment("spread:own-count", 1);
            assertEquals("" + count, session.get("spread:own-count"));
        }
    }

    private void awaitClientKnows(int node) throws Exception {
        await(
                "the client has found n" + node,
                () -> nodes.ask(node, "CLIENT", "LIST").contains("name=murmur-client"));
    }

    /// Increments `key` until `isOver` is set. Each reply must be one more than the previous reply.
    private CompletableFuture<Long> count(String key, AtomicBoolean isOver) {
        return CompletableFuture.supplyAsync(
                () -> {
                    long count = 0;
                    while (!isOver.get()) {
                        assertEquals(++count, db.increment(key, 1));
                    }
                    return count;
                },
                Thread::startVirtualThread);
    }
}
