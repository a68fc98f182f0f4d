package io.murmur.client;

import io.murmur.client.internal.routing.Address;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/// Creates the TLS engines for connections. Each engine verifies that the node's certificate names the host that the
/// client connects to.
final class Tls {
    private static final String HOSTNAME_VERIFICATION = "HTTPS";

    private Tls() {}

    static Function<Address, SSLEngine> engineFactory(SSLContext context) {
        return address -> {
            SSLEngine engine = context.createSSLEngine(address.host(), address.port());
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm(HOSTNAME_VERIFICATION);
            engine.setSSLParameters(parameters);
            engine.setUseClientMode(true);
            return engine;
        };
    }

    static Function<Address, SSLEngine> engineFactory(
            @Nullable Path ca, @Nullable Path certificate, @Nullable Path key) {
        SslContextBuilder builder = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
        if (ca != null) {
            builder.trustManager(requireReadable(ca));
        }
        if (certificate != null && key != null) {
            builder.keyManager(requireReadable(certificate), requireReadable(key));
        }
        try {
            return engineFactory(((JdkSslContext) builder.build()).context());
        } catch (SSLException unusable) {
            throw new IllegalArgumentException("TLS cannot be set up: " + unusable.getMessage(), unusable);
        }
    }

    private static File requireReadable(Path file) {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IllegalArgumentException("the file " + file.toAbsolutePath() + " for TLS cannot be read");
        }
        return file.toFile();
    }
}
