package io.murmur.config.settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The address of a linked cluster: a Redis port of any of its nodes, usually behind a load balancer.
public record LinkAddress(boolean usesTls, String host, int port) {

    public static final String FORMAT_DESCRIPTION = "rediss://HOST:PORT, or redis://HOST:PORT without TLS";
    public static final String NAME_DESCRIPTION = "1 to 63 letters, digits, dots, dashes and underscores";

    private static final Pattern URL =
            Pattern.compile("(rediss?)://(?:([A-Za-z0-9._-]{1,253})|\\[([0-9A-Fa-f:.]{2,45})]):([0-9]{1,5})/?");
    private static final int PORT_MAX = 65_535;

    /// Returns the address, or null if `url` is not one.
    public static @Nullable LinkAddress parse(String url) {
        Matcher parts = URL.matcher(url);
        int port = parts.matches() ? Integer.parseInt(parts.group(4)) : 0;
        return port < 1 || port > PORT_MAX
                ? null
                : new LinkAddress(
                        parts.group(1).equals("rediss"),
                        parts.group(2) == null ? parts.group(3) : parts.group(2),
                        port);
    }

    public static boolean isName(String name) {
        return name.matches("[A-Za-z0-9._-]{1,63}");
    }
}
