package io.murmur.transport.redis;

import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The TLS settings and credentials for connecting to a Redis port.
///
/// @param tls the TLS context; null for unencrypted connections
/// @param user the user name; null for the default user
/// @param password the password; null to skip `AUTH`
public record RedisLogin(
        @Nullable SSLContext tls,
        @Nullable String user,
        @Nullable String password) {

    /// A login without TLS and without a password.
    public static final RedisLogin NONE = new RedisLogin(null, null, null);

    /// Returns only the user name, so that the password never appears in output.
    @Override
    public String toString() {
        return user == null ? "default" : user;
    }
}
