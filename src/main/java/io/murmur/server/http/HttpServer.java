package io.murmur.server.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.murmur.access.Audit;
import io.murmur.access.Users;
import io.murmur.machine.NodeId;
import io.murmur.tls.HandshakeFailure;
import io.murmur.tls.ServerTls;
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

/// The HTTP server of a node. Starting and stopping block the caller; everything else runs on threads of the actor
/// system.
public final class HttpServer {

    private static final long BIND_MILLIS_MAX = 30_000;
    private static final long CLOSE_MILLIS = 2_000;

    /// Limits for requests to this server. A GET request has no body; a short one is read only to refuse it.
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

    /// A header of the answers about health, which need no user: it tells a node whether the process that others reach
    /// under its address is itself.
    public static final String PROCESS = "Murmur-Process";

    private final ServerBinding binding;

    private HttpServer(ServerBinding binding) {
        this.binding = binding;
    }

    /// What the server shows, and to whom.
    ///
    /// @param metrics the metrics in the text format of Prometheus, version 0.0.4
    /// @param recovery null while the node belongs to no cluster
    public record Sources(
            NodeView view,
            Supplier<String> metrics,
            Supplier<@Nullable RecoveryService> recovery,
            Supplier<@Nullable PlanService> plans,
            Users users) {}

    /// The value of the header [#PROCESS].
    ///
    /// @param boot identifies the process
    public static String processOf(NodeId node, long boot) {
        return node + "-" + HexFormat.of().toHexDigits(boot);
    }

    /// Starts a server.
    ///
    /// @param tls null if connections are not encrypted
    /// @throws IOException when the address cannot be bound
    public static HttpServer start(
            ClassicActorSystemProvider system, HttpServerSettings settings, @Nullable ServerTls tls, Sources sources)
            throws IOException {
        HttpRoutes pages = new HttpRoutes(
                sources.view(), sources.metrics(), new RecoverPage(sources.recovery()), new PlanPage(sources.plans()));
        HttpAccess access = new HttpAccess(sources.users(), sources.view(), new BrowserGuard(settings.browserHosts()));
        Flow<HttpRequest, HttpResponse, NotUsed> answers = Flow.<HttpRequest>create()
                .mapAsync(1, request -> {
                    request.discardEntityBytes(system);
                    return access.answer(request, pages::answer);
                });
        ServerBuilder server = Http.get(system)
                .newServerAt(settings.bindHost(), settings.port())
                .withSettings(serverSettings(system, settings));
        if (tls != null) {
            server = server.enableHttps(ConnectionContext.httpsServer(tls::engine));
        }
        CompletionStage<ServerBinding> bound = server.bindFlow(
                tls == null ? answers : noteFailures(sources.users().audit(), answers));
        try {
            return new HttpServer(within(bound, BIND_MILLIS_MAX));
        } catch (ExecutionException | TimeoutException failed) {
            throw new IOException(
                    "the HTTP server cannot listen on " + settings.bindHost() + ":" + settings.port()
                            + " (murmur.node.bind, murmur.ports.http)",
                    failed);
        }
    }

    /// Notes why an encrypted connection did not come about. Pekko HTTP tells this only to the stream of the
    /// connection, and the address of the client only to requests and, by an attribute of its own, to the stream.
    private static Flow<HttpRequest, HttpResponse, ?> noteFailures(
            Audit audit, Flow<HttpRequest, HttpResponse, NotUsed> answers) {
        return Flow.fromMaterializer((_, connection) -> {
            Optional<HttpAttributes.RemoteAddress> client = connection.getAttribute(HttpAttributes.RemoteAddress.class);
            return Flow.<HttpRequest>create()
                    .watchTermination((_, end) -> end.whenComplete((_, failure) -> {
                        String sentence = failure == null ? null : HandshakeFailure.sentence(failure);
                        if (sentence != null && client.isPresent()) {
                            audit.refusedHandshake(client.get().address(), sentence);
                        }
                    }))
                    .via(answers);
        });
    }

    private static ServerSettings serverSettings(ClassicActorSystemProvider system, HttpServerSettings settings) {
        Config ours = ConfigFactory.parseString(LIMITS + "pekko.http.server.idle-timeout = " + settings.idleMillis()
                + "ms\npekko.http.server.max-connections = " + settings.connectionsMax());
        return ServerSettings.create(
                ours.withFallback(system.classicSystem().settings().config()));
    }

    /// The port on which it listens.
    public int port() {
        return binding.localAddress().getPort();
    }

    /// Accepts no more connections, waits at most `drainMillis` for running requests, then closes.
    public void stop(long drainMillis) {
        try {
            within(binding.terminate(Duration.ofMillis(Math.max(1, drainMillis))), drainMillis + CLOSE_MILLIS);
        } catch (ExecutionException | TimeoutException _) {
            // The actor system closes remaining connections when it terminates, which follows next.
        }
    }

    private static <T> T within(CompletionStage<T> stage, long millis) throws ExecutionException, TimeoutException {
        try {
            return stage.toCompletableFuture().get(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ExecutionException("interrupted", interrupted);
        }
    }
}
