package io.murmur.actor.membership;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Node-to-node addresses ("host:port") of the known nodes, by name. Thread-safe.
public final class Addresses {

    private volatile Map<String, String> byName;

    /// Creates the address book.
    ///
    /// @param byName the address of each node name, as configured in `murmur.cluster.nodes`
    public Addresses(Map<String, String> byName) {
        this.byName = new TreeMap<>(byName);
    }

    /// Replaces all addresses.
    public void replace(Map<String, String> addresses) {
        byName = new TreeMap<>(addresses);
    }

    /// Checks that each of `names` has an address.
    ///
    /// @throws IllegalArgumentException if an address is missing; the message says how to fix the configuration
    void requireAll(Collection<String> names) {
        for (String name : names) {
            addressOf(name);
        }
    }

    /// Returns the address of a node, or null if the node is not configured.
    @Nullable
    String find(String name) {
        return byName.get(name);
    }

    String addressOf(String name) {
        String address = find(name);
        if (address == null) {
            throw new IllegalArgumentException("murmur.cluster.nodes has the addresses " + byName
                    + ", but none for node " + name + "; add it, because that node is a member of the cluster");
        }
        return address;
    }
}
