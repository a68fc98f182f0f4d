package io.murmur.cluster.membership;

/// Another member knows a later state of this node's data directory, so the directory was restored from an old copy.
/// The node must stop at once. Otherwise it would reuse the ids of earlier writes.
///
/// @param message a message that says what happened
public record OldCopyRestored(String message) implements MembershipNotice {}
