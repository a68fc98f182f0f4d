/// The operations of clients ([ClientOperation]), their results ([Outcome]), and the messages between coordinators
/// ([PeerMessage]). [EnvelopeCheck] detects messages that are addressed to another process, and [ForwardLog] detects
/// duplicates of forwarded operations.
@NullMarked
package io.murmur.leaderless.operation.message;

import org.jspecify.annotations.NullMarked;
