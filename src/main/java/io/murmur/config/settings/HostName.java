package io.murmur.config.settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Compares host names, and checks whether Pekko remoting can reach them.
public final class HostName {

    /// Matches a name with an underscore in its last label. Pekko remoting rejects such a name even as the node's own
    /// address.
    private static final Pattern UNDERSCORE_IN_LAST_LABEL = Pattern.compile("_[^.]*$");

    private HostName() {}

    /// Returns the canonical form of a host name, or of an address with a port. The canonical form is in lower case
    /// and lacks the trailing dot of a fully qualified name.
    public static String canonical(String host) {
        String lower = host.toLowerCase(Locale.ROOT);
        int colonIndex = lower.lastIndexOf(':');
        String name = colonIndex < 0 ? lower : lower.substring(0, colonIndex);
        // For example, "DB.Example.org.:7380" becomes "db.example.org:7380".
        return name.endsWith(".") ? name.substring(0, name.length() - 1) + lower.substring(name.length()) : lower;
    }

    /// Returns why other nodes can never reach `host`, or null if there is no such reason. The text continues a
    /// sentence whose subject is the host.
    ///
    /// @param isOnlyNode whether the cluster has no other nodes
    public static @Nullable String findProblem(String host, boolean isOnlyNode) {
        // No other node connects to a single node, so it needs only a name that Pekko accepts as its own.
        if (isOnlyNode ? UNDERSCORE_IN_LAST_LABEL.matcher(host).find() : host.contains("_")) {
            return "has an underscore, which host names must not have; give the machine another name, or write its IPv4"
                    + " address";
        }
        return isOnlyNode || isValidHost(host) ? null : "is not a host name or IPv4 address";
    }

    private static boolean isValidHost(String host) {
        try {
            return new URI("murmur://" + host + ":1").getHost() != null;
        } catch (URISyntaxException _) {
            return false;
        }
    }
}
