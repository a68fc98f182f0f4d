package io.murmur.tool.redis;

import java.io.IOException;

/// A server has refused the user or the password. The message is the server's error.
public final class LoginRefused extends IOException {

    private static final long serialVersionUID = 1;

    LoginRefused(String error) {
        super(error);
    }
}
