package io.murmur.client.internal.routing;

/// The address of a node's plain Redis port, on which the node serves all keys.
///
/// @param host an IP address or an unresolved host name
public record Address(String host, int port) {

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
