package io.murmur.load.cache;

import java.util.Locale;

/// The protocol of a cache under test.
enum CacheProtocol {
    PASSIVE,
    RAFT,
    ACTIVE,
    PAXOS;

    /// Returns the settings of a namespace with this protocol.
    ///
    /// @param limitBytes the size at which the namespace evicts keys, or 0 for no limit
    String settings(String namespace, long limitBytes) {
        String limit = limitBytes == 0 ? "" : ", size-max = " + limitBytes + " B, when-full = evict";
        return "murmur.namespaces." + namespace + " { protocol = " + this + limit + " }\n";
    }

    /// Returns the name on the command line and in the configuration.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
