package io.murmur.client.internal.routing;

/// What lets the cluster recognise the retry of a write. All attempts of a call have the same.
///
/// @param id for `KV.ONCE`, or the operation id of a leaderless write
/// @param number for [Kind#SEQUENCED]
public record Identity(Kind kind, String id, long number) {

    static final Identity NONE = new Identity(Kind.NONE, "", 0);

    /// The ways to identify a write.
    public enum Kind {
        /// There is none, so a write that may have been executed is not repeated.
        NONE,

        /// `KV.ONCE id SEQ number`. The id is used again for later writes.
        SEQUENCED,

        /// `KV.ONCE id`, while some node lacks the cheaper form.
        ONCE,

        /// `KV.SET` or `KV.DEL` with `ID`.
        LEADERLESS
    }
}
