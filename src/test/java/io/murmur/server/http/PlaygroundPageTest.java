package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.murmur.testing.Full;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Tests the playground's page in a real browser, against a server that holds back the state of the cluster.
@Full
final class PlaygroundPageTest {

    private static final String VISIBLE_CARDS = "[...document.querySelectorAll('.card h2')]"
            + ".filter(title => title.checkVisibility()).map(title => title.textContent).join()";

    private static final String STATE = """
        {"key": "k", "links": [], "rows": [], "commands": [],
         "nodes": [{"name": "a", "state": "ready"}, {"name": "b", "state": "ready"}, {"name": "c", "state": "ready"}],
         "counters": {"acknowledged": 0, "refused": 0, "unknown": 0, "lost": 0, "staleReads": 0},
         "recovery": {"number": 0, "finished": true, "before": [], "events": []}}
        """;

    private final CompletableFuture<WebFile> state = new CompletableFuture<>();

    @Test
    void showsNoEmptyCardsWhileItLoads() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", this::handle);
        server.start();
        try (Browser browser = new Browser()) {
            browser.open("http://127.0.0.1:" + server.getAddress().getPort() + "/#playground");
            browser.awaitText("Both sides write");
            assertEquals("Stories", browser.evaluate(VISIBLE_CARDS).asString());

            state.complete(new WebFile("application/json", STATE));
            browser.awaitText("Replicas", "Click Write or Read in a cell.");
            assertEquals(List.of(), browser.errors());
        } finally {
            state.cancel(false);
            server.stop(0);
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            WebFile file = path.equals("/playground/state")
                    ? state.join()
                    : WebFile.find(path.equals("/") ? "dashboard/index.html" : path.substring(1));
            if (file == null) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            String text = file.text().replace("</nav>", "<a href=\"#playground\">Playground</a></nav>");
            exchange.getResponseHeaders().set("Content-Type", file.mediaType());
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
