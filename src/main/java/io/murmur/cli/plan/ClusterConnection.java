package io.murmur.cli.plan;

import io.murmur.backup.export.Layout;
import io.murmur.cli.command.LoginOptions;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.StatusJson;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import io.murmur.tool.NodeHttp;
import io.murmur.transport.redis.RedisConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The requests of `murmur plan apply`. They go to one node that is ready and stays in the cluster. After
/// [#disconnect], the next request chooses a node again.
final class ClusterConnection {

    private static final int PROBE_TIMEOUT_MILLIS = 2_000;

    private final NodeHttp http;
    private final List<Address> addresses;
    private final Duration timeout;
    private final Predicate<String> staysMember;
    private @Nullable NodeClient client;
    private boolean isDown;

    /// @param timeout the timeout for each request
    ClusterConnection(LoginOptions.Target target, Duration timeout, Predicate<String> staysMember) {
        this.http = target.http();
        this.addresses = new ArrayList<>(
                target.addressGroups().stream().flatMap(List::stream).toList());
        this.timeout = timeout;
        this.staysMember = staysMember;
    }

    /// Returns whether the last attempt to connect found no node that is ready. A node that rejects the password or
    /// the certificate may be ready.
    boolean isDown() {
        return isDown;
    }

    private NodeClient client() throws CommandFailed, InterruptedException {
        List<String> failures = new ArrayList<>();
        isDown = client == null;
        // The list may grow during the loop.
        for (int index = 0; client == null && index < addresses.size(); index++) {
            Address address = addresses.get(index);
            try {
                failures.add(adopt(NodeClient.connectToFirst(http, List.of(address), timeout)));
            } catch (CommandFailed failed) {
                failures.add(String.valueOf(failed.getMessage()).replace("; " + Address.NOT_FOUND_ADVICE, ""));
                isDown = isDown && !acceptsConnections(address);
            }
        }
        if (client == null) {
            throw new CommandFailed(ExitCode.FAILURE, "no member can be asked: " + String.join("; ", failures));
        }
        return client;
    }

    /// Keeps `candidate` as the client if its node is suitable. Otherwise returns the reason why it is not.
    private String adopt(NodeClient candidate) {
        NodeStatus.Self node = candidate.status().node();
        isDown &= !node.isReady();
        if (node.isReady() && staysMember.test(node.name())) {
            client = candidate;
            return "";
        }
        candidate.close();
        if (staysMember.test(node.name())) {
            return node.name() + " is not ready (" + node.detail() + ")";
        }
        // A node that leaves does not learn how the plan ends, so continue with the members that it knows.
        candidate.status().members().stream()
                .map(Address::ofMember)
                .filter(Objects::nonNull)
                .filter(address -> !addresses.contains(address))
                .forEach(addresses::add);
        return node.name() + " is not in --nodes";
    }

    private static boolean acceptsConnections(Address address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), PROBE_TIMEOUT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    ClusterFacts facts() throws CommandFailed, InterruptedException {
        NodeClient node = client();
        NodeStatus status = node.get("/status", StatusJson::read);
        PlanDocument plan = node.get(PlanCommand.PATH, StatusJson::readPlan);
        NodeStatus.Cluster cluster = status.cluster();
        if (cluster == null || !plan.member()) {
            throw new CommandFailed(ExitCode.FAILURE, status.node().name() + " belongs to no cluster yet");
        }
        String settings = plan.settings() == null ? settingsOfEarlierRelease(node) : plan.settings();
        return new ClusterFacts(
                plan,
                new FormedCluster.Rules(plan.replicas(), settings),
                cluster.partitions(),
                status.databases() != null && status.databases().on(),
                status.sizes(),
                Objects.requireNonNullElse(status.links(), List.of()));
    }

    /// Returns the settings that a backup records, in the format in which a cluster stores its settings.
    private String settingsOfEarlierRelease(NodeClient node) throws CommandFailed {
        try (RedisConnection connection = connectToPlainPort(node)) {
            return Layout.parse(KeySearch.call(connection, "KV.BACKUP", "LAYOUT")).namespaces().stream()
                    .map(namespace -> namespace.name() + "{" + String.join(",", namespace.settings()) + "}")
                    .collect(Collectors.joining(" "));
        } catch (IOException failed) {
            throw redisError(node, failed);
        }
    }

    /// Returns the refusal if one of these namespaces has a key, and null otherwise.
    @Nullable
    String searchKeys(ClusterFacts cluster, List<String> mustBeEmpty) throws CommandFailed, InterruptedException {
        NodeClient node = client();
        try (RedisConnection connection = connectToPlainPort(node)) {
            return KeySearch.findRefusal(connection, cluster, mustBeEmpty);
        } catch (IOException failed) {
            throw redisError(node, failed);
        }
    }

    private RedisConnection connectToPlainPort(NodeClient node) throws IOException {
        Integer port = node.status().node().singlePort();
        if (port == null) {
            throw new IOException("the node has none; set murmur.ports.single");
        }
        return new RedisConnection(node.address().host(), port, node.redisLogin(), timeout);
    }

    private static CommandFailed redisError(NodeClient node, IOException failed) {
        return new CommandFailed(
                ExitCode.FAILURE,
                "the namespaces cannot be checked on the plain port of "
                        + node.status().node().name() + ": " + failed.getMessage());
    }

    /// Starts a plan, and returns the epoch that has it.
    long start(Step step, String clusterId) throws CommandFailed, InterruptedException {
        // The audit log records all parameters of a request.
        String path = PlanCommand.actionPath(clusterId, PlanCommand.APPLY, step.changes())
                + PlanCommand.parameters("was", step.previous())
                + PlanCommand.parameters("warning", step.warnings());
        return client().post(path, StatusJson::readPlan).epoch();
    }

    void disconnect() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
