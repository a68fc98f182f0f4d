package io.murmur.client.internal.routing;

/// The operation id by which the cluster recognizes a retried write. All attempts of a call use the same identity.
///
/// @param id the id for `KV.ONCE`, or the operation id of a leaderless write
/// @param number the sequence number, which only [Kind#SEQUENCED] uses
public record Identity(Kind kind, String id, long number) {

    static final Identity NONE = new Identity(Kind.NONE, "", 0);

    /// The ways to identify a write.
    public enum Kind {
        /// The call has no id, so a write that may have been executed is not retried.
        NONE,

        /// The write is sent with `KV.ONCE id SEQ number`. Later writes reuse the id with a higher number.
        SEQUENCED,

        /// The write is sent with `KV.ONCE id`. This is used while some node does not support the cheaper
        /// sequenced form.
        ONCE,

        /// The write is sent as `KV.SET` or `KV.DEL` with the option `ID`.
        LEADERLESS
    }
}
