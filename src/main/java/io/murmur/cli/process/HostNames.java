package io.murmur.cli.process;

import java.security.Security;

/// Configures how long this process caches resolved host names.
public final class HostNames {

    private static final String CACHE_TTL_SECONDS = "1";
    private static final String POSITIVE_TTL = "networkaddress.cache.ttl";
    private static final String NEGATIVE_TTL = "networkaddress.cache.negative.ttl";

    private HostNames() {}

    /// Sets the cache time to one second instead of the JVM's 30, so that a node with a new address is reachable
    /// quickly. Values from the command line take precedence. Call this before the first lookup.
    public static void shortenCacheTime() {
        if (Security.getProperty(POSITIVE_TTL) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(POSITIVE_TTL, CACHE_TTL_SECONDS);
        }
        // The JVM's security file sets this property to ten seconds, which would override the command line.
        Security.setProperty(NEGATIVE_TTL, System.getProperty("sun.net.inetaddr.negative.ttl", CACHE_TTL_SECONDS));
    }
}
