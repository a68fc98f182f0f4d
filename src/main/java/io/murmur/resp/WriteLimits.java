package io.murmur.resp;

/// The limits on the size of a write that a node reports in `KV.TOPOLOGY`. With them, a restore finds the keys that
/// the cluster would refuse before it writes any.
///
/// @param requestBytes the total length of the arguments of a command
/// @param arguments the number of arguments of a command on `raft` or `paxos` keys
/// @param changeBytes the bytes that one command on such keys may change
/// @param passiveBytes the size of a string or list in a `passive` namespace, with its overhead
public record WriteLimits(long requestBytes, long arguments, long changeBytes, long passiveBytes) {

    /// The largest defaults. They are assumed for a node before 0.8, which reports no limits.
    public static final WriteLimits ASSUMED = new WriteLimits(20 << 20, 1 << 20, 29 << 20, 126 << 20);

    public Reply toReply() {
        return Reply.map(
                Reply.bulk("request-bytes"), Reply.number(requestBytes),
                Reply.bulk("arguments"), Reply.number(arguments),
                Reply.bulk("change-bytes"), Reply.number(changeBytes),
                Reply.bulk("passive-bytes"), Reply.number(passiveBytes));
    }
}
