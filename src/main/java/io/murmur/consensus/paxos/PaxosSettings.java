package io.murmur.consensus.paxos;

/// Times and sizes of a [PaxosReplica]. No guarantee depends on them.
///
/// @param resendMillis after which an unanswered request is first sent again
/// @param purgeMillis how long the register of a deleted key is kept. Callers should have given up their commands by
///     then, since a purge makes the group drop older ones
/// @param pageRows the most registers in a page of a [Sweep]
public record PaxosSettings(int resendMillis, int purgeMillis, int pageRows) {

    public static final PaxosSettings DEFAULT = new PaxosSettings(100, 15_000, 500);
}
