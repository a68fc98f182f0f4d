package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks the HTTP pages that show a running cluster to its operator.
final class OperatorChecks {

    private OperatorChecks() {}

    static void everyNodeShowsATunedRate(OperatedNodes nodes) throws Exception {
        nodes.awaitFeature("tuning-reports");
        assertEquals("OK", nodes.ask(1, "CONFIG", "SET", "repair-bytes-per-second", "1073741824"));
        try (HttpClient client = HttpClient.newHttpClient()) {
            assertTrue(
                    get(client, nodes, 1, "/metrics").contains("murmur_tuned{setting=\"repair-bytes-per-second\"} 1"));
            for (int node : List.of(1, 3)) {
                // While a node wants samples, it asks the others every two seconds, instead of every ten.
                await(
                        "the dashboard shows the rate",
                        () -> get(client, nodes, node, "/overview?namespaces=true")
                                .contains("the repair rate of n1 is tuned to 1.0 GiB/s"));
            }
        } finally {
            nodes.ask(1, "CONFIG", "SET", "repair-bytes-per-second", "default");
        }
        assertEquals(List.of(), nodes.node(1).view().tuned());
    }

    static void listsTheKeysOfAllProtocols(OperatedNodes nodes) throws Exception {
        List<String> written = List.of("active:listed", "listed", "passive:listed", "paxos:listed", "spread:listed");
        for (String key : written) {
            await(key + " is written", () -> nodes.ask(1, "SET", key, "1").equals("OK"));
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            await("n2 lists the keys", () -> listAll(client, nodes, "*listed").equals(written));
        }
    }

    private static List<String> listAll(HttpClient client, OperatedNodes nodes, String pattern) throws Exception {
        List<String> keys = new ArrayList<>();
        for (String cursor = "0-0"; !cursor.isEmpty(); ) {
            JsonNode page =
                    new JsonMapper().readTree(get(client, nodes, 2, "/keys?match=" + pattern + "&cursor=" + cursor));
            keys.addAll(page.path("keys").findValuesAsString("key"));
            cursor = page.path("cursor").asString("");
        }
        return keys.stream().sorted().toList();
    }

    /// Returns a page, or an empty document after a failure, so that the caller tries again.
    private static String get(HttpClient client, OperatedNodes nodes, int node, String path)
            throws IOException, InterruptedException {
        URI page = URI.create("http://" + nodes.httpAddress(node) + path);
        HttpResponse<String> response =
                client.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() == 200 ? response.body() : "{}";
    }
}
