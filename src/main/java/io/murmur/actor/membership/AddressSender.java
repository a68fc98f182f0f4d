package io.murmur.actor.membership;

import io.murmur.machine.Message;

/// Sends messages to an address instead of a node id, before identities are known. Only messages for
/// [io.murmur.wire.message.Audience#ANYONE] may be sent like this.
@FunctionalInterface
public interface AddressSender {

    /// Sends a message, which may be lost without notice. Neither blocks nor throws for any address, since it may come
    /// from an unknown node.
    ///
    /// @param hostAndPort "host:port" of a node-to-node address
    void greet(String hostAndPort, Message message);
}
