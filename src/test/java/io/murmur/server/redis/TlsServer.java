package io.murmur.server.redis;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.ServerTls;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsFiles;
import io.murmur.transport.tls.TlsMode;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Objects;

/// A Redis server with its own certificate. Also creates TLS clients for that server.
final class TlsServer implements AutoCloseable {

    private final TestCertificates files;
    private final Certificates certificates;
    private final ServerFixture fixture;

    TlsServer(Path folder, TlsMode mode, TlsMode clientCertificates) throws IOException {
        this(folder, mode, clientCertificates, RedisServerSettings.loopback());
    }

    TlsServer(Path folder, TlsMode mode, TlsMode clientCertificates, RedisServerSettings settings) throws IOException {
        files = new TestCertificates(folder);
        certificates = Certificates.read(files.issue("server", "localhost", "127.0.0.1"));
        ServerTls tls = new ServerTls(mode, clientCertificates, certificates);
        fixture = new ServerFixture(settings, ServerFixture.memory(), 1, tls);
    }

    TestCertificates files() {
        return files;
    }

    Certificates certificates() {
        return certificates;
    }

    ServerFixture fixture() {
        return fixture;
    }

    /// Connects without a certificate. The handshake takes place with the first command.
    RawClient connect() throws IOException {
        return connect(SslContextBuilder.forClient());
    }

    /// Connects with the certificate in `own`, even if the certificate is invalid.
    RawClient connect(TlsFiles own) throws IOException {
        return connect(SslContextBuilder.forClient()
                .keyManager(
                        Objects.requireNonNull(own.certificate()).toFile(),
                        Objects.requireNonNull(own.key()).toFile()));
    }

    private RawClient connect(SslContextBuilder client) throws IOException {
        SslContext context = client.sslProvider(SslProvider.JDK)
                .trustManager(files.authorities().toFile())
                .build();
        return new RawClient(((JdkSslContext) context)
                .context()
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), fixture.port()));
    }

    /// Returns the number of failed TLS handshakes.
    long refused() {
        return Objects.requireNonNull(fixture.users().audit().counts().get("tls"))
                .getAsLong();
    }

    @Override
    public void close() {
        fixture.close();
    }
}
