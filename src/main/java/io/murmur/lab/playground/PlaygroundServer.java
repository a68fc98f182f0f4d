package io.murmur.lab.playground;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.murmur.lab.Network;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.local.LocalCluster;
import io.murmur.lab.probe.Inspector;
import io.murmur.server.http.WebFile;
import io.murmur.tool.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Serves the dashboard and the playground on the loopback address. It forwards the dashboard's own requests to the
/// first node that responds, so the page keeps working when any node is killed.
///
/// Three rules keep other pages in the user's browser from triggering an action:
///
/// - An action requires a custom header. A browser sends such a header to another origin only if the server allows it
///   (CORS), which this server never does.
/// - Every request must name a loopback host. A page therefore cannot become the same origin by resolving its own
///   name to 127.0.0.1 (DNS rebinding).
/// - No other page may show this page in a frame.
public final class PlaygroundServer implements AutoCloseable {

    public static final String ACTION_HEADER = "Murmur-Playground";
    public static final String PATH_PREFIX = "/playground/";

    /// The action of `murmur dev --cut`, which only two regions accept.
    public static final String CUT_REGIONS = "cut-regions";

    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String JSON = "application/json";
    private static final Pattern LOOPBACK = Pattern.compile("(127\\.0\\.0\\.1|localhost)(:[0-9]+)?");
    private static final List<String> FORWARDED_PATHS = List.of(
            "/overview", "/commands", "/status", "/plan", "/cuts", "/regions", "/explain", "/keys", "/health/live");

    private record Response(int status, String type, String body) {

        static Response message(int status, String text) {
            return new Response(status, TEXT, text + "\n");
        }
    }

    private final HttpServer server;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Inspector inspector;
    private final Playground playground;
    private final int nodeCount;

    /// Starts the server.
    ///
    /// @param cluster a cluster with a proxy, whose nodes require neither a password nor TLS
    /// @param network the network that the proxy simulates; null if links have no delay
    /// @param port the port to listen on; 0 for any free port
    public PlaygroundServer(LocalCluster cluster, @Nullable Network network, int port) throws IOException {
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        this.inspector = new Inspector(cluster.nodes());
        this.playground = new Playground(cluster, network, inspector);
        this.nodeCount = cluster.nodes().size();
        server.setExecutor(executor);
        server.createContext("/", this::handle);
        server.start();
    }

    /// Returns the settings that a new cluster needs for the playground.
    public static String clusterSettings() {
        return PlaygroundKeys.settings();
    }

    /// Returns the URL of the dashboard.
    public String url() {
        return "http://" + DevNode.HOST + ":" + server.getAddress().getPort() + "/";
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = responseTo(exchange);
            Headers headers = exchange.getResponseHeaders();
            headers.set("Content-Type", response.type());
            headers.set("Content-Security-Policy", WebFile.CONTENT_SECURITY_POLICY);
            headers.set("Cache-Control", "no-store");
            headers.set("X-Content-Type-Options", "nosniff");
            byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
            boolean hasBody = !exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(response.status(), hasBody ? body.length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private Response responseTo(HttpExchange exchange) {
        Headers headers = exchange.getRequestHeaders();
        String host = Objects.requireNonNullElse(headers.getFirst("Host"), "");
        // Browsers omit the Origin header in some requests to the same origin.
        String origin = Objects.requireNonNullElse(headers.getFirst("Origin"), "http://" + host);
        if (!LOOPBACK.matcher(host).matches() || !origin.equals("http://" + host)) {
            return Response.message(403, "This server answers only its own page, at " + url());
        }
        try {
            return switch (exchange.getRequestMethod()) {
                case "GET", "HEAD" -> handleGet(exchange.getRequestURI());
                case "POST" -> handleAction(exchange.getRequestURI(), headers);
                default -> Response.message(405, "Use GET or POST.");
            };
        } catch (Refusal refusal) {
            return Response.message(409, String.valueOf(refusal.getMessage()));
        } catch (IOException | InterruptedException failed) {
            return Response.message(
                    503, "Not done: " + Objects.requireNonNullElse(failed.getMessage(), "a node does not answer"));
        }
    }

    private Response handleAction(URI uri, Headers headers) throws Refusal, IOException, InterruptedException {
        if (!uri.getPath().startsWith(PATH_PREFIX) || !headers.containsKey(ACTION_HEADER)) {
            return Response.message(
                    403, "An action is a POST to " + PATH_PREFIX + " with the header " + ACTION_HEADER + ".");
        }
        PlaygroundActions actions = new PlaygroundActions(playground, nodeCount, uri.getRawQuery());
        return new Response(200, JSON, Json.format(actions.run(uri.getPath().substring(PATH_PREFIX.length()))));
    }

    private Response handleGet(URI uri) throws IOException, InterruptedException {
        String path = uri.getPath();
        if (path.equals(PATH_PREFIX + "state")) {
            return new Response(200, JSON, Json.format(playground.state()));
        } else if (FORWARDED_PATHS.contains(path)) {
            return forwardToNode(path + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()));
        }
        WebFile file = WebFile.find(path.equals("/") ? "dashboard/index.html" : path.substring(1));
        if (file == null) {
            return Response.message(404, "There is nothing at this path. Each node has an HTTP port of its own.");
        }
        // The nodes serve the same page without the playground, so the link to it is added here.
        String link = "  <a href=\"#playground\">Playground</a>\n    </nav>";
        return new Response(
                200, file.mediaType(), path.equals("/") ? file.text().replace("</nav>", link) : file.text());
    }

    private Response forwardToNode(String pathAndQuery) throws InterruptedException {
        for (int node = 0; node < nodeCount; node++) {
            try {
                HttpResponse<byte[]> nodeResponse = inspector.fetch(node, pathAndQuery);
                String type = nodeResponse.headers().firstValue("Content-Type").orElse(TEXT);
                return new Response(
                        nodeResponse.statusCode(), type, new String(nodeResponse.body(), StandardCharsets.UTF_8));
            } catch (IOException _) {
                // Try the next node.
            }
        }
        return Response.message(503, "No node answers.");
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
        inspector.close();
    }
}
