package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests the dashboard's JSON documents on real nodes, with commands in every kind of namespace.
@Execution(ExecutionMode.CONCURRENT)
final class DashboardPathTest {

    private static final List<String> NAMESPACES = List.of("active", "default", "passive", "paxos", "spread");

    @TempDir
    private Path folder = Path.of("");

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    private JsonNode get(OperatedNodes nodes, String path) throws IOException, InterruptedException {
        return get(nodes, 1, path);
    }

    private JsonNode get(OperatedNodes nodes, int node, String path) throws IOException, InterruptedException {
        URI page = URI.create("http://127.0.0.1:" + nodes.node(node).httpPort() + path);
        return new JsonMapper()
                .readTree(client.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString())
                        .body());
    }

    private static void useEachNamespace(OperatedNodes nodes) throws IOException {
        for (String namespace : NAMESPACES) {
            nodes.ask(1, "SET", namespace + ":hot", "value");
            nodes.ask(1, "GET", namespace + ":hot");
        }
    }

    @Test
    void showsLoadsHotKeysAndLeaders() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.formOrGrow();

            await("reads and writes of each namespace have a delay, and raft has leaders", () -> {
                useEachNamespace(nodes);
                JsonNode overview = get(nodes, "/overview");
                long loads = overview.path("loads")
                        .valueStream()
                        .filter(load ->
                                NAMESPACES.contains(load.path("namespace").asString()))
                        .filter(load -> load.at("/mean/processingSeconds").asDouble() > 0)
                        .count();
                return loads == 2L * NAMESPACES.size()
                        && overview.at("/status/led/leaders/default").size() == 1
                        && !overview.at("/status/led/leaders/spread").isEmpty();
            });
            await("each key is hot", () -> {
                useEachNamespace(nodes);
                return get(nodes, "/commands").path("hotKeys").findValuesAsString("key").stream()
                        .sorted()
                        .toList()
                        .equals(NAMESPACES.stream().map(name -> name + ":hot").toList());
            });
            await("each namespace has a bound and measured reads and writes, and leaders are known", () -> {
                useEachNamespace(nodes);
                JsonNode regions = get(nodes, "/regions");
                return regions.findValues("measuredRead").size() == NAMESPACES.size()
                        && regions.findValues("measuredWrite").size() == NAMESPACES.size()
                        && regions.path("links").size() == 3
                        && regions.at("/namespaces/0/waits/2").has("lowerBoundSeconds")
                        && regions.at("/namespaces/0/leaders/0/groups").asInt() == 1;
            });
            await(
                    "all replicas are available",
                    () -> get(nodes, "/overview")
                            .at("/health/sentence")
                            .asString()
                            .endsWith("the cluster can lose one node."));
            showsAnotherNodesLoadAfterARestart(nodes);
            assertEquals(List.of(), nodes.stops);
        }
    }

    /// Only n1 has clients. The node n2 is down during a backup.
    private void showsAnotherNodesLoadAfterARestart(OperatedNodes nodes) throws Exception {
        await("n3 shows the namespaces of all nodes, and n1 and n2 have measured an interval", () -> {
            useEachNamespace(nodes);
            JsonNode cluster =
                    get(nodes, 3, "/overview?namespaces=true&history=true").path("cluster");
            return cluster.at("/namespaces/nodes").size() == 3
                    && cluster.at("/namespaces/loads").size() == 2 * NAMESPACES.size()
                    && hasRequests(cluster, "n1")
                    && cluster.at("/history/perSecondByNode/n2").valueStream().anyMatch(JsonNode::isNumber);
        });
        nodes.stop(2);
        assertEquals("OK", nodes.ask(1, "KV.BACKUP", "DONE"));
        assertEquals("OK", nodes.ask(1, "KV.BACKUP", "REHEARSED", "1700000000000"));
        nodes.start(2);
        await("n2 knows the backup, the rehearsal, all releases, and the history", () -> {
            JsonNode cluster = get(nodes, 2, "/overview?history=true").path("cluster");
            return cluster.has("lastBackupAgeSeconds")
                    && get(nodes, 2, "/status").path("backups").has("lastRehearsalAgeSeconds")
                    && cluster.findValues("version").size() == 3
                    && cluster.findValues("featureLevel").size() == 3
                    && hasRequests(cluster, "n1");
        });
        JsonNode cluster = get(nodes, 2, "/overview?history=true").path("cluster");
        assertFalse(hasRequests(cluster, "n2") || hasRequests(cluster, "n3"), "a forwarded command counts once");
    }

    private static boolean hasRequests(JsonNode cluster, String node) {
        return cluster.at("/history/perSecondByNode/" + node).valueStream().anyMatch(rate -> rate.asDouble() > 0);
    }
}
