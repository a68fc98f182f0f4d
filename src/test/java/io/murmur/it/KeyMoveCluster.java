package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.KeyMove;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.local.FreePorts;
import io.murmur.lab.local.LocalCluster;
import io.murmur.load.drill.Findings;
import io.murmur.load.target.Caller;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.RespClient;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.StatusJson;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Three node processes with the namespace `m`, and the commands that an operator runs on them. The nodes reach each
/// other through a fault proxy. Closing the cluster ends all these processes.
final class KeyMoveCluster implements AutoCloseable {

    static final int NODES = 3;

    /// The node that the commands talk to.
    static final int STABLE = 0;

    static final Duration LIMIT = Duration.ofMinutes(4);
    static final int REPLY_MILLIS = 30_000;

    /// The password of every user that a test creates.
    static final String PASSWORD = "secret-of-the-test";

    static final String SWITCHED = "Switched after";

    static final String MOVE = "plan commit --move-keys --timeout 120s";

    /// A command of `bin/murmur` that runs in the background.
    record Command(String words, Process process, Path log) {

        String output() {
            return Tools.read(log);
        }

        boolean hasEnded() {
            return !process.isAlive();
        }

        void awaitOutput(String text) {
            await(this::toString, LIMIT, () -> hasEnded() || output().contains(text));
            assertTrue(output().contains(text), this::toString);
        }

        int awaitExit() {
            await(this::toString, LIMIT, this::hasEnded);
            return process.exitValue();
        }

        void assertSucceeds() {
            assertEquals(0, awaitExit(), this::toString);
        }

        void assertFailsWith(String pattern) {
            assertEquals(1, awaitExit(), this::toString);
            assertTrue(output().matches("(?s).*(" + pattern + ").*"), this::toString);
        }

        void kill() {
            var _ = process.destroyForcibly().onExit().join();
        }

        /// Stops or continues the process. Does nothing if it has ended.
        void setFrozen(boolean isFrozen) throws IOException {
            if (!hasEnded()) {
                var _ = Tools.run(
                        60, Path.of("/bin/sh"), "-c", "kill " + (isFrozen ? "-STOP " : "-CONT ") + process.pid());
            }
        }

        @Override
        public String toString() {
            return "murmur " + words + ":\n" + output();
        }
    }

    private final Path folder;
    private final FreePorts ports = new FreePorts();
    private final List<DevNode> nodes = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private final LocalCluster processes;

    /// Configures the nodes, but does not start them.
    ///
    /// @param wrapper the command under which each node runs; may be empty
    KeyMoveCluster(Path folder, String settings, List<String> wrapper) throws IOException {
        this.folder = folder;
        for (int number = 1; number <= NODES; number++) {
            nodes.add(DevNode.inDirectory(folder, number, DevNode.Ports.reserve(ports, nodes)));
        }
        for (DevNode node : nodes) {
            Files.writeString(
                    node.config(), node.settings(nodes, NODES) + "murmur.cluster.partitions = 16\n" + settings);
        }
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.putAll(MurmurFleet.SHORT_LIVED);
        List<String> program = Stream.concat(wrapper.stream(), Stream.of(Tools.MURMUR.toString()))
                .toList();
        processes = new LocalCluster(nodes, program, environment, true);
    }

    LocalCluster processes() {
        return processes;
    }

    /// Kills the nodes, and starts them with empty data directories.
    void loseDisks(List<Integer> victims) throws IOException {
        victims.forEach(processes::kill);
        for (int node : victims) {
            Files.move(nodes.get(node).data(), folder.resolve("lost-" + node));
            processes.start(node);
        }
    }

    InetSocketAddress address(int node) {
        return Ports.loopback(nodes.get(node).ports().single());
    }

    Caller caller(int node, int database) {
        return new Caller(List.of(address(node)), List.of("SELECT", Integer.toString(database)), REPLY_MILLIS);
    }

    /// Sends commands that may be executed twice, until all of them get a reply that is no error.
    List<String> ask(int node, int database, List<List<String>> batch) {
        List<String> replies = new ArrayList<>();
        try (Caller caller = caller(node, database)) {
            await("a reply to " + batch.getFirst(), LIMIT, () -> {
                try {
                    if (caller.connect()) {
                        caller.callAll(batch).forEach(reply -> replies.add(String.valueOf(reply)));
                    }
                } catch (IOException failed) {
                    requireDocumented(failed);
                }
                return !replies.isEmpty();
            });
        }
        return replies;
    }

    /// Works like the other `ask`, for one command whose words are separated by spaces.
    String ask(String command) {
        return ask(STABLE, 0, List.of(words(command))).getFirst();
    }

    static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    /// Fails unless a fault can explain the error.
    static void requireDocumented(IOException failed) {
        if (failed instanceof RespClient.RefusedException refused
                && !refused.isNotExecuted()
                && !Findings.isDocumented(refused.code())) {
            throw new AssertionError("a client got the error " + refused.getMessage(), refused);
        }
    }

    static boolean isNotExecuted(IOException failed) {
        return failed instanceof RespClient.RefusedException refused && refused.isNotExecuted();
    }

    /// Starts `bin/murmur` with these words, and then the `paths`.
    Command start(String words, Path... paths) throws IOException {
        List<String> line = new ArrayList<>(List.of(Tools.MURMUR.toString()));
        line.addAll(words(words));
        Stream.of(paths).map(Path::toString).forEach(line::add);
        line.addAll(List.of("--address", httpAddress(STABLE)));
        Path log = folder.resolve("command-" + commands.size() + ".log");
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
        builder.environment().putAll(MurmurFleet.SHORT_LIVED);
        if (line.contains("--user")) {
            builder.environment().put("MURMUR_PASSWORD", PASSWORD);
        }
        commands.add(new Command(words, builder.redirectOutput(log.toFile()).start(), log));
        return commands.getLast();
    }

    /// Drafts a move of `m`. The cluster can refuse that until it has recovered from the last fault.
    void draft(String settings) {
        await(() -> commands.getLast().toString(), LIMIT, () -> {
            PlanDocument plan = plan();
            return plan.nodes().stream().allMatch(PlanDocument.Node::reachable)
                    && start("plan namespace m " + settings).awaitExit() == 0;
        });
    }

    Command startMove(String settings) throws IOException {
        draft(settings);
        return start(MOVE);
    }

    /// Waits until the move is in a phase. Returns false if the mover has switched or ended before that was seen.
    boolean awaitPhase(Command mover, KeyMove.Phase phase) throws IOException {
        // A pause can be shorter than the intervals of Await.
        long endNanos = System.nanoTime() + LIMIT.toNanos();
        while (!mover.hasEnded() && !mover.output().contains(SWITCHED)) {
            assertTrue(System.nanoTime() - endNanos < 0, mover::toString);
            PlanDocument.Move move = plan().move();
            if (move != null && move.isIn(phase)) {
                return true;
            }
        }
        return false;
    }

    void assertMoved(Command mover) throws IOException {
        mover.assertSucceeds();
        assertTrue(awaitEndOfPlan().succeeded(), mover::toString);
    }

    void assertCancelled() throws IOException {
        PlanDocument plan = awaitEndOfPlan();
        assertFalse(plan.succeeded(), plan.outcome());
    }

    private PlanDocument awaitEndOfPlan() throws IOException {
        await("the plan ends", LIMIT, () -> plan().running() == null);
        return plan();
    }

    PlanDocument plan() throws IOException {
        return StatusJson.readPlan(page(STABLE, "/plan"));
    }

    NodeStatus status(int node) throws IOException {
        return StatusJson.read(page(node, "/status"));
    }

    private byte[] page(int node, String path) throws IOException {
        URLConnection page =
                URI.create("http://" + httpAddress(node) + path).toURL().openConnection(Proxy.NO_PROXY);
        page.setReadTimeout(REPLY_MILLIS);
        try (InputStream body = page.getInputStream()) {
            return body.readAllBytes();
        }
    }

    private String httpAddress(int node) {
        return DevNode.HOST + ":" + nodes.get(node).ports().http();
    }

    @Override
    public void close() {
        commands.forEach(Command::kill);
        processes.close();
        ports.close();
    }
}
