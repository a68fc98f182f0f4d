package io.murmur.client.internal.routing;

import org.jspecify.annotations.Nullable;

/// The operation id by which the cluster recognizes a retried write. All attempts of a call use the same identity.
///
/// @param id the id for `KV.ONCE`, or the operation id of a leaderless write
/// @param number the sequence number, which only [Kind#SEQUENCED] uses
/// @param batch the [Batch] that has this id, or null if the write was sent alone. A retry must repeat the whole batch
/// @param position the position of the write in its batch
public record Identity(
        Kind kind, String id, long number, @Nullable Request batch, int position) {

    static final Identity NONE = new Identity(Kind.NONE, "", 0);

    Identity(Kind kind, String id, long number) {
        this(kind, id, number, null, 0);
    }

    /// Returns the identity of one write of the batch that has this identity.
    Identity inBatch(Request wholeBatch, int writePosition) {
        return new Identity(kind, id, number, wholeBatch, writePosition);
    }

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
