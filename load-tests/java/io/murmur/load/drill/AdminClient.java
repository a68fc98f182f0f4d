package io.murmur.load.drill;

import io.murmur.load.scene.Commands;
import io.murmur.load.target.Caller;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Ports;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.StatusJson;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Sends requests to single nodes and runs `murmur` commands, as an operator does.
///
/// @param program the start script that runs the commands
/// @param plainPorts each node's port for clients without Redis Cluster support
/// @param login the first command on each connection
/// @param limitMillis the timeout for waiting on a condition
public record AdminClient(
        MurmurFleet nodes, Path program, List<Integer> plainPorts, List<String> login, long limitMillis) {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final long PAUSE_MILLIS = 50;

    /// A condition that is polled until it holds.
    public interface Condition {
        boolean holds() throws IOException;
    }

    /// Waits until a condition holds.
    ///
    /// @return the time that it took, in milliseconds
    /// @throws IOException on timeout
    public long await(String what, Condition condition) throws IOException {
        long beginNanos = System.nanoTime();
        while (!condition.holds()) {
            if (millisSince(beginNanos) > limitMillis) {
                throw new IOException("not within " + limitMillis + " ms: " + what);
            }
            Pause.millis(PAUSE_MILLIS);
        }
        return millisSince(beginNanos);
    }

    private static long millisSince(long beginNanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos);
    }

    /// Waits until a started node is ready.
    ///
    /// @return the time that it took, in milliseconds
    public long awaitReady(int node) throws IOException {
        return await("node " + node + " is ready", () -> {
            if (!nodes.isRunning(node)) {
                throw new IOException("node " + node + " has ended:\n" + nodes.logTail(node));
            }
            return isReady(node);
        });
    }

    /// Runs `murmur verify` against one node until it finds all replicas equal.
    ///
    /// @return a line for the report
    public String awaitAgreement(int node) throws IOException {
        List<Commands.Ended> comparisons = new ArrayList<>();
        try {
            long millis = await("node " + node + " finds all replicas equal", () -> {
                comparisons.add(command(node, "verify"));
                return comparisons.getLast().exit() == 0;
            });
            return "node " + node + " found all replicas equal after " + millis + " ms and " + comparisons.size()
                    + " comparisons";
        } catch (IOException failed) {
            throw comparisons.isEmpty()
                    ? failed
                    : new IOException("murmur verify ended with " + comparisons.getLast(), failed);
        }
    }

    /// Returns whether a node reports that it is ready.
    public boolean isReady(int node) {
        try {
            page(node, "/health/ready");
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /// Returns the members and the plan as one node reports them. Uses HTTP, because starting `murmur plan` would
    /// take CPU time from the nodes.
    public PlanDocument plan(int node) throws IOException {
        return StatusJson.readPlan(page(node, "/plan"));
    }

    /// Fetches the status of a node over HTTP.
    public NodeStatus status(int node) throws IOException {
        return StatusJson.read(page(node, "/status"));
    }

    /// @throws IOException if the node does not reply, or replies with an error
    private byte[] page(int node, String path) throws IOException {
        URLConnection page =
                URI.create("http://" + nodes.httpServer(node) + path).toURL().openConnection(Proxy.NO_PROXY);
        page.setConnectTimeout(Math.toIntExact(limitMillis));
        page.setReadTimeout(Math.toIntExact(limitMillis));
        page.setRequestProperty("Connection", "close");
        if (!login.isEmpty()) {
            byte[] user = String.join(":", login.subList(1, login.size())).getBytes(StandardCharsets.UTF_8);
            page.setRequestProperty(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(user));
        }
        try (InputStream body = page.getInputStream()) {
            return body.readAllBytes();
        }
    }

    /// Sends a command to a node's cluster port, and returns the reply or the error.
    public String ask(int node, String... command) {
        return ask(nodes.address(node), login, List.<String[]>of(command));
    }

    /// Works like [#ask], but logs in as another user.
    public String askAs(List<String> user, int node, String... command) {
        return ask(nodes.address(node), user, List.<String[]>of(command));
    }

    /// Sends commands to a node's plain port. Returns the first error, or else the reply to the last command.
    public String askPlainly(int node, String[]... commands) {
        return ask(Ports.loopback(plainPorts.get(node)), login, List.of(commands));
    }

    private static String ask(InetSocketAddress address, List<String> login, List<String[]> commands) {
        try (Caller caller = new Caller(List.of(address), login, TIMEOUT_MILLIS)) {
            String answer = "";
            if (!caller.connect()) {
                return "no connection";
            }
            for (String[] command : commands) {
                answer = String.valueOf(caller.call(command));
            }
            return answer;
        } catch (IOException refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    /// Runs a command of `bin/murmur` on the machine of a node.
    public Commands.Ended command(int node, String... words) throws IOException {
        return commandUnder(List.of(), node, words);
    }

    /// Works like [#command], but through a wrapper program such as `env` or `timeout`.
    public Commands.Ended commandUnder(List<String> starter, int node, String... words) throws IOException {
        return Commands.run(commandLine(starter, node, words));
    }

    /// Starts a command of `bin/murmur` on the machine of a node, and discards its output.
    public Process begin(int node, String... words) throws IOException {
        return new ProcessBuilder(commandLine(List.of(), node, words))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /// Starts a short command of `bin/murmur` on the machine of a node. Its output replaces the file `log`.
    public Process begin(int node, Path log, String... words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(commandLine(List.of(), node, words));
        builder.environment().putAll(MurmurFleet.SHORT_LIVED);
        return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    private List<String> commandLine(List<String> starter, int node, String... words) {
        List<String> all = new ArrayList<>(nodes.site().inside(node));
        all.addAll(starter);
        all.add(program.toString());
        all.addAll(List.of(words));
        all.addAll(List.of("--config", nodes.configurationFile(node).toString()));
        return all;
    }

    /// Works like [#command], but throws if the command fails.
    ///
    /// @return the command's output
    public String succeed(int node, String... words) throws IOException {
        Commands.Ended ended = command(node, words);
        if (ended.exit() != 0) {
            throw new IOException("murmur " + String.join(" ", words) + " at node " + node + " ended with "
                    + ended.exit() + ": " + ended.output());
        }
        return ended.output();
    }
}
