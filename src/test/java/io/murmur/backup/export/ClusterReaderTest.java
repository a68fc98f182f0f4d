package io.murmur.backup.export;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.cli.migrate.RewritingProxy;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.node.OperatedNodes;
import io.murmur.resp.Reply;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.testing.Full;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests reading the keys of a node while the keys change and the node drops its consistent cuts.
@Execution(ExecutionMode.CONCURRENT)
final class ClusterReaderTest {

    /// A number of keys that exceeds one page of a cut and one page of a key listing.
    private static final int KEYS = 1_300;

    /// A sink that forwards keys, and runs an action when the first key of the default namespace arrives.
    private static final class DisturbingSink implements KeySink {
        private final KeySink next;
        private final Callable<?> disturbance;
        private boolean isDisturbed;
        private int rewinds;

        DisturbingSink(KeySink next, Callable<?> disturbance) {
            this.next = next;
            this.disturbance = disturbance;
        }

        @Override
        public void mark() throws IOException {
            next.mark();
        }

        @Override
        public void rewind() throws IOException, CommandFailed, InterruptedException {
            rewinds++;
            next.rewind();
        }

        @Override
        public void beginPart(String namespace, int part) {
            next.beginPart(namespace, part);
        }

        @Override
        public void add(DumpedKey key) throws IOException, CommandFailed, InterruptedException {
            if (!isDisturbed) {
                isDisturbed = true;
                assertDoesNotThrow(disturbance::call);
            }
            next.add(key);
        }

        @Override
        public void endPart() {}
    }

    private static final class DiscardingSink implements KeySink {
        @Override
        public void mark() {}

        @Override
        public void rewind() {}

        @Override
        public void beginPart(String namespace, int part) {}

        @Override
        public void add(DumpedKey key) {}

        @Override
        public void endPart() {}
    }

    /// A sink that keeps the last attempt of each part, as a backup does.
    private static final class CollectingSink implements KeySink {
        private final Map<String, List<DumpedKey>> parts = new TreeMap<>();
        private List<DumpedKey> entries = new ArrayList<>();

        @Override
        public void mark() {}

        @Override
        public void rewind() {}

        @Override
        public void beginPart(String namespace, int part) {
            entries = new ArrayList<>();
            parts.put(namespace + "/" + part, entries);
        }

        @Override
        public void add(DumpedKey key) {
            entries.add(key);
        }

        @Override
        public void endPart() {}

        Set<Key> keys() {
            return parts.values().stream()
                    .flatMap(List::stream)
                    .map(DumpedKey::key)
                    .collect(Collectors.toSet());
        }
    }

    @TempDir
    private Path folder = Path.of("");

    @Test
    @Full
    void readsGroupAtOnePointInTimeAndRestartsIfCutIsLost() throws Exception {
        try (OperatedNodes node = Targets.start(folder)) {
            TargetCluster cluster = Targets.cluster(node.plainPort(1));
            try (TargetSession client = cluster.session()) {
                setAll(client, "active:{one}", "old");
                setAll(client, "paxos:{one}", "old");
                setAll(client, "", "old");
                client.sendOrThrow(0, "SCRIPT", "LOAD", "return 1");

                export(cluster, "first", () -> setAll(client, "", "new"));
                assertTrue(export(cluster, "second", () -> displaceCut(client)) > 0);
            }
            try (ClusterReader reader = readerOf(cluster)) {
                assertEquals(List.of("return 1"), reader.scripts());
            }
        }
        assertValues("first", "old");
        assertValues("second", "new");
    }

    @Test
    void includesTokenOfLockAcquiredAfterItsGroupWasFrozen() throws Exception {
        try (OperatedNodes node = Targets.start(folder);
                TargetSession client = Targets.cluster(node.plainPort(1)).session();
                ClusterReader reader = readerOf(Targets.cluster(node.plainPort(1)))) {
            client.sendOrThrow(0, "SET", "key", "value");
            Callable<Reply> fence = () -> client.sendOrThrow(
                    0,
                    "KV.FENCE",
                    Resp.text(client.sendOrThrow(0, "KV.LOCK", "lock", "me", 1000)),
                    "GET",
                    "spread:key");
            reader.read(new DisturbingSink(new DiscardingSink(), fence), new DiscardingSink(), new DiscardingSink());
            long token = Resp.number(client.sendOrThrow(0, "KV.UNFENCE", "spread:key"), 0);
            assertTrue(token > 0);
            assertEquals(token, reader.fencingTokens().get("default"));
        }
    }

    @Test
    void hasTheReplyOfAPaxosCommandExactlyIfItHasTheEffect() throws Exception {
        try (OperatedNodes node = Targets.start(folder);
                TargetSession client = Targets.cluster(node.plainPort(1)).session();
                ClusterReader reader = readerOf(Targets.cluster(node.plainPort(1)))) {
            setAll(client, "paxos:{one}", "old");
            Callable<?> deleteAll = () -> client.sendAll(IntStream.range(0, KEYS)
                    .mapToObj(key -> new TargetCommand(0, Resp.request("KV.ONCE", key, "DEL", "paxos:{one}" + key)))
                    .toList());
            CollectingSink remaining = new CollectingSink();
            CollectingSink deleted = new CollectingSink();

            reader.read(new DisturbingSink(remaining, deleteAll), new DiscardingSink(), deleted);

            assertFalse(remaining.keys().isEmpty() || deleted.keys().isEmpty(), "the deletes fall between two pages");
            assertTrue(Collections.disjoint(remaining.keys(), deleted.keys()), "a reply lacks its effect");
            assertEquals(KEYS, remaining.keys().size() + deleted.keys().size(), "an effect lacks its reply");
        }
    }

    /// The proxy makes the node reply as one of an earlier release does, from the second page of a group on.
    @Test
    @Full
    void readsPaxosKeysWithoutRepliesFromAnEarlierRelease() throws Exception {
        try (OperatedNodes node = Targets.start(folder);
                TargetSession client = Targets.cluster(node.plainPort(1)).session();
                RewritingProxy proxy = new RewritingProxy(
                        node.plainPort(1),
                        line -> line.matches("(?s)KV.BACKUP REGISTERS \\d+ .+") ? "KV.BACKUP NOSUCH" : line);
                ClusterReader reader =
                        readerOf(Targets.cluster(URI.create(proxy.url()).getPort()))) {
            for (int key = 0; key < 20; key++) {
                client.sendOrThrow(0, "KV.ONCE", key, "INCR", "paxos:" + key);
            }
            CollectingSink keys = new CollectingSink();
            CollectingSink replies = new CollectingSink();

            reader.read(keys, new DiscardingSink(), replies);

            assertEquals(20, keys.keys().size());
            assertEquals(Set.of(), replies.keys());
            assertEquals(
                    List.of("This backup lacks replies of KV.ONCE, because a member runs an earlier release."),
                    reader.warnings());
        }
    }

    private static List<TargetSession.Result> setAll(TargetSession client, String prefix, String value)
            throws CommandFailed, InterruptedException {
        return client.sendAll(IntStream.range(0, KEYS)
                .mapToObj(key -> new TargetCommand(0, Resp.request("SET", prefix + key, value.repeat(40))))
                .toList());
    }

    /// Makes the leader drop the reader's cut. A leader keeps only four cuts.
    private static Reply displaceCut(TargetSession client) throws CommandFailed, InterruptedException {
        long group = Layout.parse(client.sendOrThrow(0, "KV.BACKUP", "LAYOUT"))
                .namespaces()
                .getFirst()
                .groups()
                .getFirst();
        for (int other = 0; other < 4; other++) {
            client.sendOrThrow(0, "KV.BACKUP", "CUT", group, "HOLD", other);
        }
        Reply malformed = client.send(0, "KV.BACKUP", "CUT", group, "ROWS", "unknown", "x");
        return assertInstanceOf(Reply.Failure.class, malformed);
    }

    private static ClusterReader readerOf(TargetCluster cluster) throws CommandFailed, InterruptedException {
        return new ClusterReader(
                cluster, new ReadThrottle(0, new ProgressLine(new PrintWriter(new StringWriter()), false)));
    }

    /// Exports the keys to a file, and returns how many times the file was rewound.
    private int export(TargetCluster cluster, String name, Callable<?> disturbance) throws Exception {
        Path path = Files.createDirectory(folder.resolve(name)).resolve("dump.rdb");
        try (ClusterReader reader = readerOf(cluster);
                FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            RdbFileSink rdb = new RdbFileSink(file, false);
            DisturbingSink sink = new DisturbingSink(rdb, disturbance);
            reader.read(sink);
            assertEquals(new RdbFileSink.Counts(3 * KEYS, 0), rdb.finish());
            return sink.rewinds;
        }
    }

    private void assertValues(String name, String value) throws IOException {
        try (RealRedis redis = new RealRedis(folder.resolve(name));
                RawClient client = new RawClient(redis.port())) {
            assertEquals(Integer.toString(3 * KEYS), client.ask("DBSIZE"));
            for (int key = 0; key < KEYS; key++) {
                assertEquals('"' + value.repeat(40) + '"', client.ask("GET", Integer.toString(key)));
            }
        }
    }
}
