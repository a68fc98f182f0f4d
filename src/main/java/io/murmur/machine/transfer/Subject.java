package io.murmur.machine.transfer;

import io.murmur.machine.NodeId;

/// Identifies a large message to another node. Two messages with the same subject are the same message.
///
/// @param targetBoot the boot number of the receiving process; the message is never sent to another process
/// @param tag the kind of the message
/// @param correlation the correlation number of the message
/// @param bytes the length of the message's body
/// @param checksum the checksum of the message's body
public record Subject(NodeId to, long targetBoot, int tag, long correlation, int bytes, int checksum) {}
