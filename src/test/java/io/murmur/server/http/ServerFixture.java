package io.murmur.server.http;

import com.typesafe.config.ConfigFactory;
import io.murmur.access.ConfiguredUser;
import io.murmur.access.TestUsers;
import io.murmur.access.Users;
import io.murmur.transport.tls.ServerTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.jspecify.annotations.Nullable;
import scala.concurrent.duration.Duration;

/// Starts HTTP servers on free loopback ports, over the node views that tests supply.
public final class ServerFixture implements AutoCloseable {

    /// The text that `/metrics` returns.
    static final String PAGE = "# HELP murmur_ready Serves.\n# TYPE murmur_ready gauge\nmurmur_ready 1.0\n";

    private final ActorSystem system = ActorSystem.create(
            "http", ConfigFactory.parseString("pekko.loglevel = WARNING").withFallback(ConfigFactory.load()));
    private final List<HttpServer> servers = new ArrayList<>();
    private final Users users;
    private volatile @Nullable PlanService plans;

    /// Creates the fixture.
    ///
    /// @param configured the users in addition to the default user. The default user has all permissions unless it
    ///     is listed here.
    public ServerFixture(ConfiguredUser... configured) {
        try {
            users = TestUsers.of(List.of(configured));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// Starts a server with the default settings and returns its port.
    public int open(NodeView view) throws IOException {
        return open(view, HttpServerSettings.loopback()).port();
    }

    public HttpServer open(NodeView view, HttpServerSettings settings) throws IOException {
        return open(view, settings, null);
    }

    public HttpServer open(NodeView view, HttpServerSettings settings, @Nullable ServerTls tls) throws IOException {
        HttpServer server = HttpServer.start(
                system, settings, tls, new HttpServer.Sources(view, () -> PAGE, () -> null, () -> plans, users));
        servers.add(server);
        return server;
    }

    /// Sets the service that `/plan` calls.
    public void plans(PlanService service) {
        plans = service;
    }

    /// Returns the number of failed TLS handshakes.
    long refusedHandshakes() {
        return Objects.requireNonNull(users.audit().counts().get("tls")).getAsLong();
    }

    public void stop(HttpServer server) {
        servers.remove(server);
        server.stop(1_000);
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(1_000));
        TestKit.shutdownActorSystem(system, Duration.create(30, TimeUnit.SECONDS), true);
    }
}
