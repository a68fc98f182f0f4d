package io.murmur.actor.membership;

import io.murmur.machine.Message;

/// Sends messages to an address instead of a node id, before identities are known. Only messages for
/// [io.murmur.transport.wire.message.Audience#ANYONE] may be sent like this.
@FunctionalInterface
public interface AddressSender {

    /// Sends a message, which may be lost silently. The address may come from an unknown node, so this method
    /// neither blocks nor throws, whatever the address is.
    ///
    /// @param hostAndPort a node-to-node address in the form "host:port"
    void sendTo(String hostAndPort, Message message);
}
