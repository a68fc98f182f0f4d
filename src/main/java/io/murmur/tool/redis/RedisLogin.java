package io.murmur.tool.redis;

import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// How to log in to a Redis port.
///
/// @param tls null for plain connections
/// @param user null for the default user
/// @param password null to send no `AUTH`
public record RedisLogin(
        @Nullable SSLContext tls,
        @Nullable String user,
        @Nullable String password) {

    /// Neither encryption nor a password.
    public static final RedisLogin NONE = new RedisLogin(null, null, null);

    /// Leaves out the password.
    @Override
    public String toString() {
        return user == null ? "default" : user;
    }
}
