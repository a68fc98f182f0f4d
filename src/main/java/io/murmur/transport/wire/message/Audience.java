package io.murmur.transport.wire.message;

/// The receivers to which a kind of message may be sent.
public enum Audience {
    /// A node of the same cluster, whose identity the sender knows.
    MEMBER,
    /// Any process at an address. Used for messages that are sent before identities are known, or before there is a
    /// cluster.
    ANYONE
}
