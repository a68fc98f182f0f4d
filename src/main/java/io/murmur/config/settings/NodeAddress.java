package io.murmur.config.settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A configured node: its name and the address at which other nodes reach it.
public record NodeAddress(String name, String host, int port) {

    /// The description of an entry in `murmur.cluster.nodes`, for use in error messages.
    public static final String FORMAT_DESCRIPTION =
            "\"name=host:port\": a name of letters, digits, dots, dashes and underscores, a host"
                    + " name or IPv4 address, a port from 1 to 65535";

    private static final Pattern PATTERN = Pattern.compile("([A-Za-z0-9._-]{1,255})=([^:=/\\s]{1,255}):([0-9]{1,5})");
    private static final int PORT_MAX = 65_535;

    /// Parses an entry of the form `name=host:port`. Returns null if `text` does not have this form.
    public static @Nullable NodeAddress parse(String text) {
        Matcher matcher = PATTERN.matcher(text.trim());
        if (!matcher.matches()) {
            return null;
        }
        int port = Integer.parseInt(matcher.group(3));
        return port >= 1 && port <= PORT_MAX ? new NodeAddress(matcher.group(1), matcher.group(2), port) : null;
    }

    /// Returns the address as `host:port`.
    public String target() {
        return host + ":" + port;
    }

    /// Returns whether both nodes have the same address, ignoring case and a trailing dot in the host name.
    boolean hasSameAddress(NodeAddress other) {
        return HostName.canonical(target()).equals(HostName.canonical(other.target()));
    }

    @Override
    public String toString() {
        return name + "=" + target();
    }
}
