package io.murmur.backup.aws;

import io.murmur.storage.failure.FileErrors;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Sends requests to an S3 store and to the issuer of its credentials, with the user's proxies and certificate
/// authorities. It follows no redirects, so it contacts only the addresses that it is given. Thread-safe.
public final class AwsHttp implements AutoCloseable {

    /// The receiver of a request.
    ///
    /// @param name the name for messages, such as "the S3 store at URL"
    /// @param addressSetting the options or variables to check if the address is wrong
    /// @param timeout the time limit for a request, including the transfer of the body
    public record Server(String name, String addressSetting, Duration timeout) {}

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    /// AWS accepts a signature whose time is wrong by at least five minutes.
    private static final Duration CLOCK_ERROR_MAX = Duration.ofMinutes(4);
    private static final int PROXY_AUTHENTICATION_REQUIRED = 407;

    private final Proxies proxies;
    private final InstantSource localClock;
    private final HttpClient client;
    private volatile Duration clockCorrection = Duration.ZERO;

    /// @param caFile the certificate authorities to trust; null for those that `settings` name, or else the JDK's
    public AwsHttp(AwsSettings settings, @Nullable Path caFile, InstantSource localClock) throws IOException {
        this.proxies = new Proxies(settings);
        this.localClock = localClock;
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .proxy(proxies);
        Path authorities = caFile == null ? settings.caBundle() : caFile;
        try {
            if (authorities != null) {
                // The client only verifies the server, so it has no certificate or private key of its own.
                builder.sslContext(
                        Certificates.read(new TlsFiles(null, null, authorities)).context());
            }
        } catch (IOException unusable) {
            String setting = caFile == null ? "AWS_CA_BUNDLE or ca_bundle" : "--s3-authorities";
            throw new IOException(
                    "cannot use the authorities of " + setting + ": " + FileErrors.describe(unusable), unusable);
        }
        this.client = builder.build();
    }

    /// Lets the JDK send the password of a proxy when it opens a tunnel for HTTPS. The JDK reads the property only
    /// once, so a program must call this method before it uses any HTTP client.
    public static void allowProxyPasswords() {
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    /// Returns the local time, corrected by the error that a server has revealed.
    public Instant now() {
        return localClock.instant().plus(clockCorrection);
    }

    /// Signs and sends a request. If the server refuses it and has a very different time, the request is sent once
    /// more. That request and all later ones are signed with the server's time.
    public AwsReply sendSigned(
            Server server, AwsSignature signature, String method, URI uri, Map<String, String> headers, byte[] body)
            throws IOException {
        Instant signedAt = now();
        AwsReply reply = send(server, method, uri, signature.sign(method, uri, headers, body, signedAt), body);
        Instant serverTime = reply.status() / 100 == 4 ? reply.date().orElse(signedAt) : signedAt;
        if (Duration.between(signedAt, serverTime).abs().compareTo(CLOCK_ERROR_MAX) <= 0) {
            return reply;
        }
        clockCorrection = Duration.between(localClock.instant(), serverTime);
        return send(server, method, uri, signature.sign(method, uri, headers, body, serverTime), body);
    }

    /// Sends a request once, and returns the reply, whatever its status.
    ///
    /// @throws TransientFailure if there is no reply, and a retry may get one
    public AwsReply send(Server server, String method, URI uri, Map<String, String> headers, byte[] body)
            throws IOException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        Proxies.Route proxy = proxies.routeTo(uri);
        if (proxy != null && proxy.authorization() != null) {
            // The client sends this header only to the proxy, not through a tunnel.
            request.header("proxy-authorization", proxy.authorization());
        }
        String unreachable =
                server.name() + " cannot be reached" + (proxy == null ? "" : " through the proxy " + proxy) + ": ";
        // The HTTP client's timeout covers only the headers of the reply, so it would not detect a stalled body.
        Future<HttpResponse<byte[]>> pending =
                client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        try {
            AwsReply reply = new AwsReply(pending.get(server.timeout().toMillis(), TimeUnit.MILLISECONDS));
            if (reply.status() == PROXY_AUTHENTICATION_REQUIRED) {
                throw new IOException(unreachable + "the proxy needs a valid user and password in its URL");
            }
            return reply;
        } catch (TimeoutException timedOut) {
            throw new TransientFailure(
                    unreachable + "no reply within " + server.timeout().toSeconds() + " s", timedOut);
        } catch (ExecutionException failed) {
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            String addressSetting = proxy == null ? server.addressSetting() : "HTTPS_PROXY, HTTP_PROXY and NO_PROXY";
            String message = unreachable + describeFailure(cause, addressSetting);
            throw isCertificateError(cause) ? new IOException(message, failed) : new TransientFailure(message, failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + server.name());
        } finally {
            // Abort the request if it is still running. This has no effect on a completed request.
            pending.cancel(true);
        }
    }

    private static String describeFailure(Throwable failure, String addressSetting) {
        if (isCertificateError(failure)) {
            return "its certificate is not accepted (" + failure.getMessage()
                    + "); name its authority with --s3-authorities or AWS_CA_BUNDLE";
        } else if (failure instanceof ConnectException) {
            return "the host is unknown or refuses connections; check " + addressSetting;
        } else if (failure instanceof SSLException) {
            return "TLS has failed (" + failure.getMessage() + "); a server without TLS needs http://";
        }
        return FileErrors.describe(failure);
    }

    private static boolean isCertificateError(@Nullable Throwable failure) {
        return failure != null && (failure instanceof CertificateException || isCertificateError(failure.getCause()));
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
