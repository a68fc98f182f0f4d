package io.murmur.cli;

import com.sun.net.httpserver.HttpServer;
import io.murmur.cli.node.RefusedStart;
import io.murmur.cli.node.RunningNode;
import io.murmur.config.settings.NodeSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/// A fake node that serves `/health/ready` and stops on request.
///
/// It reports `forming` to the first request and `ready` to later requests. If its data directory contains a file
/// named `refuse`, it refuses to start without `--accept-loss`.
final class FakeNode implements RunningNode {

    private static final String FORMING = "{\"ready\":false,\"state\":\"forming\",\"detail\":\"waits for others\"}";
    private static final String READY = "{\"ready\":true,\"state\":\"ready\",\"detail\":\"\"}";

    private final HttpServer server;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean wasAsked;

    private FakeNode(NodeSettings settings) throws IOException {
        InetSocketAddress address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), settings.http().port());
        server = HttpServer.create(address, 0);
        server.createContext("/health/ready", exchange -> {
            byte[] body = (wasAsked ? READY : FORMING).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(wasAsked ? 200 : 503, body.length);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(body);
            }
            wasAsked = true;
        });
        server.start();
    }

    static RunningNode start(NodeSettings settings, boolean acceptLoss) throws IOException, RefusedStart {
        Path data = Files.createDirectories(settings.place().data());
        if (Files.exists(data.resolve("refuse")) && !acceptLoss) {
            throw new RefusedStart("the data directory " + data + " is refused; start with --accept-loss to go on");
        }
        FakeNode node = new FakeNode(settings);
        Files.writeString(
                data.resolve("pid"), Long.toString(ProcessHandle.current().pid()));
        System.err.println("pretending to be " + settings.place().name());
        return node;
    }

    @Override
    public boolean awaitEnd() throws InterruptedException {
        ended.await();
        return true;
    }

    @Override
    public void stop() {
        server.stop(0);
        System.err.println("stopped");
        ended.countDown();
    }
}
