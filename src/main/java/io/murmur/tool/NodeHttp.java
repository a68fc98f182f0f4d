package io.murmur.tool;

import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.tls.Certificates;
import java.io.EOFException;
import java.net.ProtocolException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// The TLS settings and credentials with which commands connect to the HTTP servers of nodes. This class builds
/// clients and requests, and explains connection and login failures.
public final class NodeHttp {

    static final int UNAUTHORIZED = 401;
    static final int FORBIDDEN = 403;

    /// A phrase in the JDK's error message when the server responds without TLS.
    private static final String NO_TLS_PHRASE = "SSL message";

    private final @Nullable Certificates certificates;
    private final @Nullable String authorization;
    private final RedisLogin redisLogin;
    private final boolean hasPaddedPassword;

    private NodeHttp(@Nullable Certificates certificates, @Nullable String user, @Nullable String password) {
        byte[] login = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        this.certificates = certificates;
        this.authorization =
                password == null ? null : "Basic " + Base64.getEncoder().encodeToString(login);
        this.hasPaddedPassword = password != null && !password.equals(password.strip());
        this.redisLogin = new RedisLogin(certificates == null ? null : certificates.context(), user, password);
    }

    /// Returns settings that send no credentials.
    ///
    /// @param certificates the certificates for TLS; null for unencrypted connections
    public static NodeHttp anonymous(@Nullable Certificates certificates) {
        return new NodeHttp(certificates, null, null);
    }

    public static NodeHttp withLogin(@Nullable Certificates certificates, String user, String password) {
        return new NodeHttp(certificates, user, password);
    }

    /// Returns the same credentials and TLS settings, for connecting to the Redis ports.
    public RedisLogin redisLogin() {
        return redisLogin;
    }

    public HttpClient client(Duration connectTimeout) {
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(connectTimeout);
        return (certificates == null ? client : client.sslContext(certificates.context())).build();
    }

    public URI uriOf(Address address, String path) {
        return URI.create((certificates == null ? "http://" : "https://") + address + path);
    }

    public HttpRequest.Builder request(Address address, String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uriOf(address, path));
        return authorization == null ? request : request.header("Authorization", authorization);
    }

    /// Explains why a request failed after the connection was established, and what the user can do.
    public String explainFailure(Throwable failure) {
        if (certificates == null && findCause(failure, EOFException.class) != null) {
            return "it ends plain connections; if it speaks TLS, add --authorities FILE";
        }
        if (findCause(failure, ProtocolException.class) != null) {
            return "it does not speak HTTP; " + Address.NOT_FOUND_ADVICE;
        }
        CertificateException certificateError = findCause(failure, CertificateException.class);
        SSLException tlsError = findCause(failure, SSLException.class);
        if (certificateError != null) {
            return "its certificate is not accepted (" + certificateError.getMessage()
                    + "); give its CA with --authorities, and use a host that it lists in --address";
        } else if (tlsError != null && String.valueOf(tlsError.getMessage()).contains(NO_TLS_PHRASE)) {
            return "it does not speak TLS; leave out --authorities, or give the --config of that node";
        }
        return Objects.requireNonNullElse(
                failure.getMessage(), failure.getClass().getSimpleName());
    }

    /// Returns the first exception of the given type in the chain of causes, or null if there is none.
    private static <T extends Throwable> @Nullable T findCause(@Nullable Throwable failure, Class<T> type) {
        return failure == null || type.isInstance(failure) ? type.cast(failure) : findCause(failure.getCause(), type);
    }

    /// Returns a sentence that advises the user about this HTTP status, or an empty string if there is no advice.
    public String adviceFor(int status) {
        return switch (status) {
            case UNAUTHORIZED ->
                authorization == null
                        ? "It requires a login: add --user NAME, and the password in MURMUR_PASSWORD or --password-file"
                                + " FILE."
                        : "Check --user, and the password in MURMUR_PASSWORD or --password-file."
                                + (hasPaddedPassword
                                        ? " It begins or ends with a line break or other white space."
                                        : "");
            case FORBIDDEN -> "This user lacks the permission: choose another user with --user.";
            default -> "";
        };
    }
}
