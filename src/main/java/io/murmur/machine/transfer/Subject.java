package io.murmur.machine.transfer;

import io.murmur.machine.NodeId;

/// Tells large messages to other nodes apart. Two with the same subject are the same message.
///
/// @param targetBoot boot number of the receiving process; the message is never sent to another one
/// @param tag kind of the message
/// @param correlation of the message
/// @param bytes length of its body
/// @param checksum of its body
public record Subject(NodeId to, long targetBoot, int tag, long correlation, int bytes, int checksum) {}
