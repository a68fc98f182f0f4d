package io.murmur.backup.aws;

import java.net.URI;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The base URL of a service, in the form that signatures need.
///
/// @param port empty for the default port, or else `:` and the number
/// @param path empty, or a path that begins with `/` and does not end with one
public record Endpoint(String scheme, String host, String port, String path) {

    /// Matches `https://host:port/path`. The groups are the components of the record. The path may have no `.` or `..`
    /// segment, and no character that needs escaping.
    private static final Pattern URL = Pattern.compile(
            "(https?)://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?((?:/(?!\\.\\.?(?:/|$))[A-Za-z0-9._~-]+)*)/?");

    /// Parses the URL that the user has given.
    ///
    /// @param service the name of the service, for the message
    /// @throws IllegalArgumentException if the URL is malformed. The message is meant for the user. It does not
    ///     repeat the URL, which may contain a password.
    public static Endpoint parse(String service, String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches() || !isValidAddress(url)) {
            throw new IllegalArgumentException("the " + service
                    + " endpoint must have the form https://HOST or http://HOST:PORT, with an optional /PATH");
        }
        String scheme = parts.group(1);
        String port = Objects.requireNonNullElse(parts.group(3), "");
        // Omit a default port. The HTTP client omits it from the Host header, which the signature covers.
        boolean isDefaultPort = port.equals(scheme.equals("https") ? ":443" : ":80");
        return new Endpoint(scheme, parts.group(2), isDefaultPort ? "" : port, parts.group(4));
    }

    private static boolean isValidAddress(String url) {
        try {
            URI uri = URI.create(url);
            return uri.getHost() != null && uri.getPort() <= 0xFFFF;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /// Returns the URL without a trailing `/`.
    public String url() {
        return scheme + "://" + host + port + path;
    }
}
