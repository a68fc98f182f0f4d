package io.murmur.consensus.paxos;

/// The timeouts and sizes of a [PaxosReplica]. No guarantee depends on them.
///
/// @param resendMillis the time after which a request without a reply is first sent again
/// @param purgeMillis how long the register of a deleted key is kept before it is removed (purged). Pending commands
///     should have timed out by then, because a purge makes the group drop all earlier commands of the callers that
///     wrote the register
/// @param pageRows the maximum number of registers in one page of a [Sweep]
public record PaxosSettings(int resendMillis, int purgeMillis, int pageRows) {

    public static final PaxosSettings DEFAULT = new PaxosSettings(100, 15_000, 500);
}
