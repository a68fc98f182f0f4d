package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.message.Introduction;

/// The identity and address with which this process sends bootstrap requests.
///
/// @param self the identity, including the id of the data directory
/// @param replyTo the address to which the other nodes send their replies
public record RequestSender(Introduction self, String replyTo) {}
