package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.murmur.client.commands.TypedCommands;
import io.murmur.client.commands.async.AsyncTypedCommands;
import io.murmur.client.data.Popped;
import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.ScoredMember;
import io.murmur.client.data.Script;
import io.murmur.client.data.StreamEntry;
import io.murmur.client.reply.Reply;
import io.murmur.node.OperatedNodes;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the methods for all data types against one node, and runs the programs that the client must support.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("TypedCommandsTest")
final class TypedCommandsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    /// The methods that [EveryCommand] does not call, because other tests of this class do.
    private static final Set<String> TESTED_SEPARATELY =
            Set.of("withCodec", "encodeValue", "decodeValue", "scanAll", "hscanAll", "sscanAll", "zscanAll");

    record User(String name) {}

    private OperatedNodes nodes;
    private MurmurClient db;

    @BeforeAll
    @Timeout(180)
    void start(@TempDir Path directory) throws Exception {
        nodes = new OperatedNodes(directory).form(1, "murmur.cluster.partitions = 2");
        nodes.awaitFeature("conditional-commands");
        db = MurmurClient.connect(nodes.url(1));
    }

    @BeforeEach
    void deleteAllKeys() {
        db.scanAll(ScanOptions.ALL.count(1_000)).forEach(db::delete);
    }

    @AfterAll
    void stop() throws IOException {
        db.close();
        nodes.close();
    }

    /// Runs the same checks in each form, and fails if they leave out a method.
    @ParameterizedTest
    @ValueSource(strings = {"blocking", "async", "pipeline", "transaction"})
    void everyMethodReturnsTheExpectedResult(String form) {
        Set<String> untested = Stream.of(Commands.class.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .filter(method -> !TESTED_SEPARATELY.contains(method.getName()))
                .map(TypedCommandsTest::signatureOf)
                .collect(Collectors.toCollection(TreeSet::new));
        AsyncCommands pipeline = db.pipeline();
        Commands commands = (Commands) Proxy.newProxyInstance(
                Commands.class.getClassLoader(), new Class<?>[] {Commands.class}, (_, method, arguments) -> {
                    untested.remove(signatureOf(method));
                    Function<AsyncCommands, CompletableFuture<?>> start = async -> start(async, method, arguments);
                    return switch (form) {
                        case "blocking" -> invoke(method, db, arguments);
                        case "pipeline" -> resultOf(start.apply(blocks(method) ? db.async() : pipeline));
                        case "transaction" ->
                            resultOf(changesLibraries(method) ? start.apply(db.async()) : inTransaction(start));
                        default -> resultOf(start.apply(db.async()));
                    };
                });

        new EveryCommand(commands).check();

        assertEquals(Set.of(), untested);
    }

    private static String signatureOf(Method method) {
        return method.getName() + Arrays.toString(method.getParameterTypes());
    }

    private static boolean changesLibraries(Method method) {
        return method.getName().matches("function(Load.*|Delete|Flush)");
    }

    private static boolean blocks(Method method) {
        return method.getName().matches("b[lrz].*|xread.*")
                && List.of(method.getParameterTypes()).contains(Duration.class);
    }

    private static CompletableFuture<?> start(AsyncCommands async, Method blocking, Object[] arguments) {
        try {
            Method method = AsyncCommands.class.getMethod(blocking.getName(), blocking.getParameterTypes());
            return (CompletableFuture<?>) invoke(method, async, arguments);
        } catch (NoSuchMethodException missing) {
            throw new AssertionError(missing);
        }
    }

    private static Object invoke(Method method, Object target, Object[] arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw (RuntimeException) thrown.getCause();
        } catch (IllegalAccessException impossible) {
            throw new AssertionError(impossible);
        }
    }

    private CompletableFuture<?> inTransaction(Function<AsyncCommands, CompletableFuture<?>> start) {
        List<CompletableFuture<?>> futures = new ArrayList<>();
        db.transaction(tx -> futures.add(start.apply(tx.writes())));
        assertTrue(futures.getLast().isDone());
        return futures.getLast();
    }

    private static @Nullable Object resultOf(CompletableFuture<?> future) {
        try {
            return future.join();
        } catch (CompletionException failed) {
            throw (RuntimeException) failed.getCause();
        }
    }

    @Test
    void keepsBinaryValuesIntact() {
        byte[] value = {0, -1, '\r', '\n', -128};
        TypedCommands<byte[]> binary = db.withCodec(Codec.bytes());
        binary.set("string", value);
        binary.rpush("list", value, value);
        binary.hset("hash", "field", value);
        binary.zadd("sorted", 1, value);
        binary.xadd("stream", Map.of("field", value));

        assertArrayEquals(value, binary.get("string"));
        assertArrayEquals(value, binary.lrange("list", 0, -1).getLast());
        assertArrayEquals(value, binary.hgetAll("hash").get("field"));
        assertArrayEquals(value, binary.zpopmin("sorted").member());
        assertArrayEquals(
                value, binary.xrange("stream", "-", "+").getFirst().fields().get("field"));
        assertTrue(binary.delIfEqual("string", value));
    }

    @Test
    void storesTypedValuesWithLifetimes() {
        User ann = new User("Ann");
        TypedCommands<User> users = db.withCodec(Codec.json(User.class));
        users.set("a", ann, HOUR);
        assertTrue(users.setIfAbsent("b", ann, HOUR));
        assertFalse(users.setIfAbsent("b", new User("Bob")));
        AsyncTypedCommands<User> later = db.pipeline().withCodec(Codec.json(User.class));
        later.set("c", ann, HOUR).join();
        assertTrue(later.setIfAbsent("d", ann, HOUR).join());
        assertFalse(later.setIfAbsent("d", new User("Bob")).join());
        later.set("plain", ann).join();

        assertEquals(List.of(ann, ann, ann, ann), users.mget("a", "b", "c", "d"));
        assertEquals(ann, later.get("plain").join());
        assertEquals("{\"name\":\"Ann\"}", db.get("a"));
        Stream.of("a", "b", "c", "d").forEach(key -> assertTrue(db.ttl(key) > 3_000, key));
        assertEquals(
                0, users.publish("nobody", ann) + later.publish("nobody", ann).join());
    }

    @ParameterizedTest
    @ValueSource(strings = {"user:", "active:user:"})
    void keysHaveLifetimes(String prefix) {
        Keys<User> users = db.keys(prefix, Codec.json(User.class), (one, _) -> one);
        users.put("1", new User("Ann"), HOUR);
        assertTrue(db.ttl(prefix + 1) > 3_000);
        users.update("1", HOUR.multipliedBy(2), old -> new User(old.name() + "a"));
        assertTrue(db.ttl(prefix + 1) > 6_000);
        assertEquals(new User("Anna"), users.get("1"));
    }

    @Test
    void keysStoreAValueOnlyIfItIsAbsent() {
        Keys<User> users = db.keys("user:", Codec.json(User.class));
        assertTrue(users.putIfAbsent("1", new User("Ann"), HOUR));
        assertFalse(users.putIfAbsent("1", new User("Bob")));
        assertTrue(users.putIfAbsent("2", new User("Bob")));
        assertEquals(new User("Ann"), users.get("1"));
        assertTrue(db.ttl("user:1") > 3_000);
    }

    @Test
    void leaderlessNamespaceAcceptsWholeAndInfiniteScores() {
        db.zadd("active:scores", Double.NEGATIVE_INFINITY, "last");
        assertEquals(2, db.zincrby("active:scores", 2, "ann"));
        assertEquals(
                List.of(new ScoredMember<>("last", Double.NEGATIVE_INFINITY), new ScoredMember<>("ann", 2)),
                db.zrangeByScoreWithScores("active:scores", Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "active:"})
    void iterablesReturnTheElementsOfAllPages(String prefix) {
        Map<String, String> fields =
                IntStream.range(0, 600).boxed().collect(Collectors.toMap(i -> "e" + i, i -> "" + i));
        db.hset(prefix + "hash", fields);
        db.sadd(prefix + "set", fields.keySet().toArray(String[]::new));
        db.zadd(prefix + "sorted", fields.keySet().stream().collect(Collectors.toMap(name -> name, _ -> 1.5)));
        ScanOptions small = ScanOptions.ALL.count(20);

        assertEquals(fields.entrySet(), setOf(db.hscanAll(prefix + "hash", small)));
        assertEquals(fields.keySet(), setOf(db.sscanAll(prefix + "set", small)));
        assertEquals(600, setOf(db.zscanAll(prefix + "sorted", small)).size());
        assertEquals(
                Set.of(new ScoredMember<>("e599", 1.5)), setOf(db.zscanAll(prefix + "sorted", small.match("e599"))));
        assertEquals(
                Set.of(prefix + "set"),
                setOf(db.scanAll(ScanOptions.ALL.count(1).type("set"))));
    }

    private static <T> Set<T> setOf(Iterable<T> elements) {
        return StreamSupport.stream(elements.spliterator(), false).collect(Collectors.toSet());
    }

    @Test
    void blockingPopReceivesALaterPush() {
        CompletableFuture<Popped<String>> popped = db.async().blpop(Duration.ZERO, "other", "jobs");
        db.rpush("jobs", "one");
        assertEquals(new Popped<>("jobs", "one"), popped.join());
    }

    @Test
    void namesOfGroupsAndStreamsAreNotTakenForTheBlockOption() {
        db.xgroupCreate("block", "block", "0", true);
        db.xadd("block", "1-0", Map.of("f", "v"));

        assertEquals(
                Map.of("block", List.of(new StreamEntry<>("1-0", Map.of("f", "v")))),
                db.pipeline()
                        .xreadGroup("block", "worker", Map.of("block", ">"), 1)
                        .join());
    }

    @Test
    void asMapConvertsPairsAndRefusesOtherNestedLists() {
        db.zadd("scores", Map.of("ann", 1.0, "bob", 2.0));
        db.zadd("one", 3, "cy");
        db.geoadd("places", 10, 50, "a");
        db.geoadd("places", 10, 50, "b");

        assertEquals(
                "{ann=1, bob=2}",
                db.call("ZRANGE", "scores", 0, -1, "WITHSCORES").asMap().toString());
        assertEquals(3, db.call("ZRANGE", "one", 0, -1, "WITHSCORES").get("cy").asDouble());
        assertEquals("{ann=bob}", db.call("ZRANGE", "scores", 0, -1).asMap().toString());
        Reply triples = db.call("GEORADIUS", "places", 10, 50, 1, "km", "WITHDIST", "WITHHASH");
        assertThrows(IllegalStateException.class, triples::asMap);
    }

    @Test
    void transactionCompletesTheFuturesOfItsLastRunOnly() {
        db.hset("account", "balance", "10");
        List<CompletableFuture<Long>> balances = new ArrayList<>();

        db.transaction(tx -> {
            long balance = Long.parseLong(tx.reads().hget("account", "balance"));
            if (balances.isEmpty()) {
                db.hset("account", "balance", "20");
            }
            tx.set("before", balance);
            balances.add(tx.writes().hincrBy("account", "balance", balance));
        });

        assertInstanceOf(NotExecutedException.class, balances.getFirst().exceptionNow());
        assertEquals(40, balances.getLast().resultNow());
        assertEquals("20", db.get("before"));
    }

    @Test
    void transactionReportsTheFailureOfEachCommand() {
        db.set("text", "a");
        List<CompletableFuture<?>> futures = new ArrayList<>();

        db.transaction(tx -> {
            futures.add(tx.writes().lpush("text", "b"));
            futures.add(tx.writes().append("text", "c"));
            futures.add(tx.writes().eval("redis.call('SET', KEYS[1], 1) error('no')", List.of("kept"), List.of()));
        });
        MurmurException refusal = assertThrows(
                NotExecutedException.class,
                () -> db.transaction(tx -> {
                    futures.add(tx.writes().incr("number"));
                    tx.set("active:elsewhere", 1);
                }));

        assertEquals(
                "WRONGTYPE",
                assertInstanceOf(NotExecutedException.class, futures.get(0).exceptionNow())
                        .errorCode());
        assertEquals(2L, futures.get(1).resultNow());
        assertInstanceOf(ScriptFailedException.class, futures.get(2).exceptionNow());
        assertEquals(refusal, futures.get(3).exceptionNow());
    }

    @Test
    void transactionBodyCannotWaitForItsWritesOrWriteThroughItsReads() {
        assertThrows(
                IllegalStateException.class,
                () -> db.transaction(tx -> tx.writes().incr("n").join()));
        assertThrows(
                IllegalArgumentException.class,
                () -> db.transaction(tx -> tx.reads().incr("n")));
        assertNull(db.get("n"));
    }

    @Test
    void scriptRunsOnceAfterTheScriptsWereFlushed() {
        Script count = Script.of("return redis.call('INCR', KEYS[1])");
        Script read = Script.of("return redis.call('GET', KEYS[1])");
        for (int round = 0; round < 2; round++) {
            db.scriptFlush();
            assertEquals(2 * round + 1, db.eval(count, List.of("n"), List.of()).asLong());
            assertEquals(2 * round + 2, db.eval(count, List.of("n"), List.of()).asLong());
            assertEquals(
                    2 * round + 2,
                    db.evalReadonly(read, List.of("n"), List.of()).asLong());
        }
    }

    @Test
    void uuidIsStoredAsTextAndARecordNeedsACodec() {
        UUID id = new UUID(1, 2);
        db.set("id", id);

        var refusal = assertThrows(IllegalArgumentException.class, () -> db.set("id", new User("ann")));

        assertTrue(refusal.toString().contains("withCodec"), refusal::toString);
        assertEquals(id.toString(), db.get("id"));
    }

    @Test
    void jsonCodecUsesTheGivenMapper() {
        var mapper = new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE);
        var users = db.withCodec(Codec.json(mapper, User.class));

        users.set("user", new User("ann"));

        assertEquals("{\"Name\":\"ann\"}", db.get("user"));
        assertEquals(new User("ann"), users.get("user"));
    }

    /// The program compiles against the released client too. `ReleasedApiTest` checks programs that are not
    /// recompiled.
    @Test
    void programForTheReleasedClientCompilesAndRuns(@TempDir Path directory) throws Exception {
        JavaSource.run(
                Files.readString(Path.of("src/test/resources/golden/client/released-program.txt")), directory, db);
    }

    /// Runs the examples that use an open client. The comment `// is 7` asserts the value of a variable.
    @Test
    void examplesInTheManualRun(@TempDir Path directory) throws Exception {
        String pages =
                Files.readString(Path.of("src/docs/develop/java-tutorial.md")).replaceFirst("(?s)\n## Part 2.*", "")
                        + Files.readString(Path.of("src/docs/develop/java-client.md"));
        List<String> examples = Pattern.compile("(?ms)^```java\\n(.*?)^```$")
                .matcher(pages)
                .results()
                .map(block -> block.group(1))
                .filter(example -> !example.contains("Client.connect(") && !example.startsWith("@Bean"))
                .map(example -> example.replaceAll("(?m)(\\w+)( = .*;) +// is (.*)$", "$1$2 check($1, \"$3\");"))
                .toList();
        assertTrue(examples.size() > 10 && String.join("", examples).contains("check("));

        JavaSource.run("""
            import io.murmur.client.*;
            import io.murmur.client.commands.*;
            import io.murmur.client.data.*;
            import io.murmur.client.reply.*;
            import java.time.*;
            import java.util.*;
            import java.util.concurrent.CompletableFuture;

            public class Program implements java.util.function.Consumer<MurmurClient> {
                static void check(Object value, String text) {
                    assert String.valueOf(value).equals(text) : value + " is not " + text;
                }

                public void accept(MurmurClient db) {
                    {%s}
                }
            }
            """.formatted(String.join("}\n{", examples)), directory, db);
    }
}
