package io.murmur.server.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.murmur.access.Audit;
import io.murmur.access.Users;
import io.murmur.machine.NodeId;
import io.murmur.transport.tls.HandshakeFailure;
import io.murmur.transport.tls.ServerTls;
import io.murmur.transport.tls.TlsMode;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.http.impl.engine.server.HttpAttributes;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.ServerBuilder;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.stream.javadsl.Flow;
import org.jspecify.annotations.Nullable;

/// The HTTP server of a node, built on Pekko HTTP. It passes each request to [HttpAccess] and then to [HttpRoutes].
///
/// [#start] and [#stop] block the calling thread. Everything else runs on the threads of the actor system.
public final class HttpServer {

    private static final long BIND_TIMEOUT_MILLIS = 30_000;
    private static final long CLOSE_TIMEOUT_MILLIS = 2_000;

    /// The Pekko HTTP settings that limit requests to this server. No request needs a body. A short body is read only
    /// so that the request can be rejected with an error message.
    private static final String LIMITS = """
        pekko.http.server {
          server-header = murmur
          transparent-head-requests = on
          remote-address-header = off
          remote-address-attribute = on
          request-timeout = 90s
          bind-timeout = 30s
          pipelining-limit = 1
          preview.enable-http2 = off
          parsing {
            max-uri-length = 16k
            max-header-count = 64
            max-header-value-length = 8k
            max-content-length = 8k
            illegal-header-warnings = off
          }
        }
        """;

    /// The header of health responses that identifies the responding process. A node uses it to check whether the
    /// process that other nodes reach at its address is the node itself. Health requests need no login.
    public static final String PROCESS_HEADER = "Murmur-Process";

    private final ServerBinding binding;

    private HttpServer(ServerBinding binding) {
        this.binding = binding;
    }

    /// The sources of the data that the server shows, and the users that may see it.
    ///
    /// @param metrics provides the metrics in the Prometheus text format, version 0.0.4
    /// @param recovery provides the recovery service, or null while the node is not in a cluster
    /// @param plans provides the plan service, or null while the node is not in a cluster
    public record Sources(
            NodeView view,
            Supplier<String> metrics,
            Supplier<@Nullable RecoveryService> recovery,
            Supplier<@Nullable PlanService> plans,
            Users users) {}

    /// Returns the value of the header [#PROCESS_HEADER].
    ///
    /// @param boot the number that identifies this start of the node
    public static String processHeaderValue(NodeId node, long boot) {
        return node + "-" + HexFormat.of().toHexDigits(boot);
    }

    /// Starts a server and waits until it listens.
    ///
    /// @param tls the TLS configuration, or null for unencrypted connections
    /// @throws IOException if the address cannot be bound
    public static HttpServer start(
            ClassicActorSystemProvider system, HttpServerSettings settings, @Nullable ServerTls tls, Sources sources)
            throws IOException {
        HttpRoutes routes = new HttpRoutes(
                sources.view(),
                sources.metrics(),
                new RecoverPage(sources.recovery()),
                new PlanPage(sources.plans(), settings.allowsRemotePlansWith(tls == null ? TlsMode.OFF : tls.mode())));
        HttpAccess access = new HttpAccess(sources.users(), sources.view(), new BrowserGuard(settings.browserHosts()));
        Flow<HttpRequest, HttpResponse, NotUsed> handler = Flow.<HttpRequest>create()
                .mapAsync(1, request -> {
                    // No page reads a body, but Pekko HTTP stalls the connection until the body is consumed.
                    request.discardEntityBytes(system);
                    return access.handle(request, routes::handle);
                });
        ServerBuilder server = Http.get(system)
                .newServerAt(settings.bindHost(), settings.port())
                .withSettings(serverSettings(system, settings));
        if (tls != null) {
            server = server.enableHttps(ConnectionContext.httpsServer(tls::engine));
        }
        CompletionStage<ServerBinding> bound = server.bindFlow(
                tls == null ? handler : auditHandshakeFailures(sources.users().audit(), handler));
        try {
            return new HttpServer(await(bound, BIND_TIMEOUT_MILLIS));
        } catch (ExecutionException | TimeoutException failed) {
            throw new IOException(
                    "the HTTP server cannot listen on " + settings.bindHost() + ":" + settings.port()
                            + " (murmur.node.bind, murmur.ports.http)",
                    failed);
        }
    }

    /// Wraps the request handler so that failed TLS handshakes are recorded in the audit log.
    ///
    /// A failed handshake produces no request, and Pekko HTTP reports it only as a failure of the connection's
    /// stream. The client's address therefore has to come from an attribute of that stream.
    private static Flow<HttpRequest, HttpResponse, ?> auditHandshakeFailures(
            Audit audit, Flow<HttpRequest, HttpResponse, NotUsed> handler) {
        return Flow.fromMaterializer((_, connection) -> {
            Optional<HttpAttributes.RemoteAddress> client = connection.getAttribute(HttpAttributes.RemoteAddress.class);
            return Flow.<HttpRequest>create()
                    .watchTermination((_, termination) -> termination.whenComplete((_, failure) -> {
                        String message = failure == null ? null : HandshakeFailure.describe(failure);
                        if (message != null && client.isPresent()) {
                            audit.recordFailedHandshake(client.get().address(), message);
                        }
                    }))
                    .via(handler);
        });
    }

    private static ServerSettings serverSettings(ClassicActorSystemProvider system, HttpServerSettings settings) {
        Config overrides = ConfigFactory.parseString(LIMITS + "pekko.http.server.idle-timeout = "
                + settings.idleMillis() + "ms\npekko.http.server.max-connections = " + settings.connectionsMax());
        return ServerSettings.create(
                overrides.withFallback(system.classicSystem().settings().config()));
    }

    /// Returns the port on which the server listens.
    public int port() {
        return binding.localAddress().getPort();
    }

    /// Stops accepting connections, waits at most `drainMillis` for requests in progress, and then closes all
    /// connections.
    public void stop(long drainMillis) {
        try {
            await(binding.terminate(Duration.ofMillis(Math.max(1, drainMillis))), drainMillis + CLOSE_TIMEOUT_MILLIS);
        } catch (ExecutionException | TimeoutException _) {
            // The actor system terminates next, and that closes any remaining connections.
        }
    }

    private static <T> T await(CompletionStage<T> stage, long timeoutMillis)
            throws ExecutionException, TimeoutException {
        try {
            return stage.toCompletableFuture().get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ExecutionException("interrupted", interrupted);
        }
    }
}
