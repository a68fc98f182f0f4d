package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.recover.RecoverCommand;
import io.murmur.load.target.Ports;
import io.murmur.node.settings.NodeSettings;
import io.murmur.server.http.NodeView;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import picocli.CommandLine;

/// Tests the refusals between cluster members and the refusals of `murmur recover`. Each refusal message contains
/// advice, and the test follows that advice. Three nodes run in this process, each with its own data directory.
///
/// Related tests:
///
/// - `RefusalAdviceTest` covers refusals at process start.
/// - `RecoverIT` and `RestoredCopyIT` cover the flag `--accept-loss` between nodes.
/// - `BootstrapAdviceTest` covers the messages of nodes that have no cluster yet.
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
final class RunningNodesAdviceTest {

    private static final int NODES = 3;
    private static final long WAIT_SECONDS = 120;
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Map<Integer, MurmurNode> nodes = new TreeMap<>();
    private final BlockingQueue<String> stops = new LinkedBlockingQueue<>();

    @TempDir
    private Path folder;

    private List<Integer> ports;

    @BeforeEach
    void startAll() throws Exception {
        ports = Ports.free(NODES + 1);
        for (int node = 0; node < NODES; node++) {
            start(node);
        }
        awaitAllInTouch();
    }

    @AfterEach
    void stopAll() throws IOException {
        for (MurmurNode node : nodes.values()) {
            node.close();
        }
    }

    private Path data(int node) {
        return folder.resolve("n" + node);
    }

    private void start(int node) throws Exception {
        nodes.put(node, start(node, data(node), ports.get(node), ""));
    }

    private MurmurNode start(int node, Path data, int port, String more) throws Exception {
        String addresses = "";
        for (int each = 0; each < NODES; each++) {
            addresses += "\"n" + each + "=127.0.0.1:" + (each == node ? port : ports.get(each)) + "\",";
        }
        String configuration = """
            murmur {
              node { name = n%d, data = "%s" }
              ports { redis = 0, single = 0, http = 0, internal = %d }
              cluster { nodes = [%s], partitions = 4 }
            }
            %s
            """.formatted(node, data, port, addresses, more);
        return MurmurNode.start(NodeSettings.read(ConfigFactory.parseString(configuration)), false, stops::add);
    }

    private MurmurNode node(int node) {
        return Objects.requireNonNull(nodes.get(node));
    }

    private void stop(int node) throws IOException {
        nodes.remove(node).close();
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
        while (!condition.call()) {
            assertTrue(System.nanoTime() < end, what);
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private void awaitAllInTouch() throws Exception {
        await(
                "all nodes serve, and answer for what they hold",
                () -> nodes.size() == NODES
                        && nodes.values().stream()
                                .allMatch(node -> node.view().readiness().isReady()
                                        && node.view().members().stream()
                                                .allMatch(member -> member.reachable() && member.answers())));
    }

    private void awaitSaid(int node, String advice) throws Exception {
        await(advice, () -> node(node).view().readiness().detail().contains(advice));
    }

    /// Checks that a node requests its exit with this advice. In this test a node keeps running after that request,
    /// so it may report several reasons in any order.
    private void assertStops(String advice) throws InterruptedException {
        String sentence = "";
        while (!sentence.contains(advice)) {
            sentence = stops.poll(WAIT_SECONDS, TimeUnit.SECONDS);
            assertNotNull(sentence, advice);
        }
    }

    private String ask(int node, String... words) throws IOException {
        try (RawClient client = new RawClient(node(node).redisPort())) {
            return client.ask(words);
        }
    }

    /// Runs `murmur recover` against the first node, and returns the output.
    private String recover(String... arguments) {
        StringWriter printed = new StringWriter();
        PrintWriter writer = new PrintWriter(printed, true);
        new CommandLine(new RecoverCommand(Map.of()))
                .setOut(writer)
                .setErr(writer)
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(Stream.concat(Stream.of("--address", "127.0.0.1:" + node(0).httpPort()), Stream.of(arguments))
                        .toArray(String[]::new));
        return printed.toString();
    }

    private void awaitRecoverSays(String advice, String... arguments) throws Exception {
        await(advice, () -> recover(arguments).contains(advice));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    @Test
    void recoverAcceptsTheNodeNamesThatItSuggests() throws Exception {
        String wouldDo = "Nothing was done. To continue with these nodes, add --accept-loss";
        String needless = "no recovery is needed";
        awaitRecoverSays("n9 is not a node of this cluster; its nodes are n0, n1, n2", "--nodes", "n0,n9");
        awaitRecoverSays("n2 is running: name it, too, or stop it", "--nodes", "n0,n1");
        awaitRecoverSays(needless, "--nodes", "n0,n1,n2");
        stop(2);
        awaitRecoverSays(wouldDo, "--nodes", "n0,n1");
        awaitRecoverSays("n2 is not reachable from this node; start it", "--nodes", "n0,n1,n2");
        start(2);
        awaitRecoverSays(needless, "--nodes", "n0,n1,n2");
    }

    @Test
    void emptyDataDirectoryIsSwappedForOriginalOrReplacesLostOne() throws Exception {
        assertEquals("OK", ask(2, "SET", "key", "value"));
        stop(2);
        Path away = Files.move(data(2), folder.resolve("away"));
        start(2);
        awaitSaid(2, "restore the data directory");
        stop(2);
        Files.move(data(2), folder.resolve("blank"));
        Files.move(away, data(2));
        start(2);
        awaitAllInTouch();

        stop(2);
        Files.move(data(2), away);
        start(2);
        awaitSaid(2, "if most disks are lost, name the nodes that are left in murmur recover");
        // The command waits for the empty node. The test restarts that node, as its process would.
        CompletableFuture<String> ended = CompletableFuture.supplyAsync(
                () -> recover("--nodes", "n0,n1", "--accept-loss"), Thread::startVirtualThread);
        node(2).awaitEnd();
        assertTrue(node(2).wantsRestart());
        start(2);
        String said = ended.get();
        assertTrue(said.contains("The nodes serve reads and writes again"), said);
        awaitAllInTouch();
        assertEquals("\"value\"", ask(2, "GET", "key"));

        stop(1);
        Path kept = data(1).resolve("recovery");
        byte[] bytes = Files.readAllBytes(kept);
        bytes[bytes.length / 2] ^= 1;
        Files.write(kept, bytes);
        start(1);
        assertStops("Copy it from the data directory of another node");
        stop(1);
        Files.delete(kept);
        Files.copy(data(0).resolve("recovery"), kept);
        start(1);
        awaitAllInTouch();
    }

    @Test
    void duplicateNodeIsResolvedByDeletingCopyOrStoppingOriginal() throws Exception {
        stop(2);
        Path copied = folder.resolve("copied");
        copy(data(2), copied);
        start(2);
        awaitAllInTouch();
        MurmurNode original = node(2);
        nodes.put(2, start(2, copied, ports.get(NODES), ""));
        assertStops("Delete the copy; to move a node, stop it before you copy its data directory");
        stop(2);
        nodes.put(2, original);
        awaitAllInTouch();

        stop(2);
        Path moved = folder.resolve("moved");
        copy(data(2), moved);
        stops.clear();
        nodes.put(2, start(2, moved, ports.get(2), ""));
        awaitAllInTouch();
        assertEquals(List.of(), List.copyOf(stops));
    }

    @Test
    void oldCopyIsRejectedUntilNewerDataDirectoryIsBack() throws Exception {
        stop(2);
        Path older = folder.resolve("older");
        copy(data(2), older);
        start(2);
        awaitAllInTouch();
        for (int write = 0; write < 20; write++) {
            assertEquals("OK", ask(2, "SET", "key" + write, "value"));
        }
        stop(2);
        Path newer = Files.move(data(2), folder.resolve("newer"));
        Files.move(older, data(2));
        start(2);
        assertStops("Restore the newer data directory, or start this node with --accept-loss");
        stop(2);
        Files.move(data(2), folder.resolve("refused"));
        Files.move(newer, data(2));
        stops.clear();
        start(2);
        awaitAllInTouch();
        assertEquals(List.of(), List.copyOf(stops));
    }

    @Test
    void unconfirmedStartWaitsForAnotherNodeOrOperator() throws Exception {
        String advice =
                "start another node, or set murmur.membership.start-alone = on if all other nodes will stay down";
        for (int node = 0; node < NODES; node++) {
            stop(node);
        }
        start(0);
        awaitSaid(0, advice);
        start(1);
        await("another one has confirmed it", () -> isReadyWithout(advice));
        stop(1);
        stop(0);
        nodes.put(0, start(0, data(0), ports.get(0), "murmur.membership.start-alone = on"));
        await("the operator has", () -> isReadyWithout(advice));
    }

    private boolean isReadyWithout(String advice) {
        NodeView.Readiness readiness = node(0).view().readiness();
        return readiness.isReady() && !readiness.detail().contains(advice);
    }
}
