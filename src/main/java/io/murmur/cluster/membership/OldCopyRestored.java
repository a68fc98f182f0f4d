package io.murmur.cluster.membership;

/// Another member knows a later state of this node's data directory: it was put back to an older one. The node must
/// stop at once; going on would name new writes like old ones.
///
/// @param sentence what happened
public record OldCopyRestored(String sentence) implements MembershipNotice {}
