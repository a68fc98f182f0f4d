package io.murmur.client.internal.routing;

/// The plain Redis port of a node.
///
/// @param host a name or an address, not resolved
public record Address(String host, int port) {

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
