package io.murmur.cli.dev;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.murmur.lab.dev.TwoRegions;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.playground.PlaygroundServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/// Receives `murmur dev --cut` and `--heal` for two running regions. It runs instead of the playground server, and
/// serves the same URL paths.
final class RegionControl implements AutoCloseable {

    private static final int OK = 200;
    private static final int REFUSED = 409;

    private final TwoRegions regions;
    private final HttpServer server;

    RegionControl(TwoRegions regions, int port) throws IOException {
        this.regions = regions;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(DevNode.HOST), port), 0);
        server.createContext(PlaygroundServer.PATH_PREFIX, this::handle);
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String problem = execute(exchange);
            byte[] body = (problem + "\n").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.sendResponseHeaders(problem.isEmpty() ? OK : REFUSED, body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Executes the action, and returns why it has failed, or an empty text. The request must have the action
    /// header and this server's address as its `Host`. A page in a browser cannot send both.
    private String execute(HttpExchange exchange) throws InterruptedException {
        String action = exchange.getRequestURI().getPath().substring(PlaygroundServer.PATH_PREFIX.length());
        boolean isOwn = exchange.getRequestHeaders().containsKey(PlaygroundServer.ACTION_HEADER)
                && (DevNode.HOST + ":" + server.getAddress().getPort())
                        .equals(exchange.getRequestHeaders().getFirst("Host"));
        try {
            if (isOwn && action.equals(PlaygroundServer.CUT_REGIONS)) {
                regions.cut();
            } else if (isOwn && action.equals("heal")) {
                regions.heal();
            } else {
                return "two regions have only the actions --cut and --heal";
            }
            return "";
        } catch (IOException failed) {
            return String.valueOf(failed.getMessage());
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
