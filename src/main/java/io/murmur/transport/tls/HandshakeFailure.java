package io.murmur.transport.tls;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Describes why a TLS handshake with a client failed.
public final class HandshakeFailure {

    /// Matches the names of exception classes that Java puts into its messages.
    private static final Pattern CLASS_NAMES = Pattern.compile("(?:[a-z0-9]+\\.)+[A-Za-z]+Exception: ");

    private static final String NO_TLS = "it does not speak TLS, and murmur.tls.clients is required";

    private HandshakeFailure() {}

    /// Returns a message for the operator. Returns null if the peer simply disconnected, as some health checks do.
    public static @Nullable String describe(Throwable failure) {
        return switch (failure) {
            // Do not use the exception's message. It contains the received bytes, which may include a password.
            case NotSslRecordException _ -> NO_TLS;
            case SSLException exception
            when String.valueOf(exception.getMessage()).endsWith("plaintext connection?") -> NO_TLS;
            case SslHandshakeTimeoutException _ -> "it did not finish the TLS handshake in time";
            // Java cannot parse the alert that OpenSSL sends after rejecting a certificate.
            case SSLException exception
            when "Unexpected exception".equals(exception.getMessage()) ->
                "it aborted the TLS handshake; does it trust the authority that signed the"
                        + " certificate of this node?";
            case SSLException exception ->
                CLASS_NAMES.matcher(String.valueOf(exception.getMessage())).replaceAll("");
            default -> null;
        };
    }
}
