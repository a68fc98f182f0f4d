package io.murmur.transport.redis;

import java.io.IOException;

/// Thrown when a server rejects the user or the password. The message is the server's error reply.
public final class LoginRefused extends IOException {

    private static final long serialVersionUID = 1;

    LoginRefused(String error) {
        super(error);
    }
}
