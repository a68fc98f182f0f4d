package io.murmur.cli.dev;

import io.murmur.lab.local.DevNode;
import io.murmur.lab.playground.PlaygroundServer;
import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Waits;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeHttp;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// Implements `murmur dev --isolate`, `--cut` and `--heal` with requests to the playground of a running `murmur dev`.
final class DevFaults {

    static final int NODES = 3;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int OK = 200;

    private final Address playground;

    /// Only the ports of these nodes are used.
    private final List<DevNode> nodes;

    DevFaults(int basePort) {
        this.playground =
                new Address(DevNode.HOST, DevNode.Ports.fromBase(basePort, 0).http());
        this.nodes = IntStream.rangeClosed(1, NODES)
                .mapToObj(number -> DevNode.inDirectory(Path.of(""), number, DevNode.Ports.fromBase(basePort, number)))
                .toList();
    }

    /// Cuts the links of the node with this index, and waits until the nodes have noticed. Returns the text to print.
    String isolate(int node) throws CommandFailed, IOException, InterruptedException {
        post("isolate?node=" + node);
        try (Inspector inspector = new Inspector(nodes)) {
            for (int step = 1; step < NODES; step++) {
                awaitUnreachable(inspector, node, (node + step) % NODES);
                awaitUnreachable(inspector, (node + step) % NODES, node);
            }
        }
        return nodes.get(node).name() + " is cut off from the other nodes.";
    }

    private static void awaitUnreachable(Inspector inspector, int from, int to)
            throws IOException, InterruptedException {
        if (inspector.isReady(from)) {
            Waits.untilNoticed(inspector, from, to, false);
        }
    }

    /// Cuts the link between two regions, and returns the text to print.
    String cut() throws CommandFailed, InterruptedException {
        post(PlaygroundServer.CUT_REGIONS);
        return "The link between the regions is cut.";
    }

    /// Ends all faults, and waits until the replicas agree. Returns the text to print.
    String heal() throws CommandFailed, IOException, InterruptedException {
        post("heal");
        Convergence.await(nodes.getFirst());
        return "All replicas agree.";
    }

    private void post(String action) throws CommandFailed, InterruptedException {
        NodeHttp http = NodeHttp.anonymous(null);
        HttpRequest request = http.request(playground, PlaygroundServer.PATH_PREFIX + action)
                .header(PlaygroundServer.ACTION_HEADER, "1")
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient client = http.client(TIMEOUT)) {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != OK) {
                throw new CommandFailed(ExitCode.FAILURE, response.body().strip());
            }
        } catch (IOException unreachable) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "no playground answers at " + playground
                            + ". Start 'bin/murmur dev' with three nodes or two regions in another"
                            + " terminal, and give the same --base-port here.");
        }
    }
}
