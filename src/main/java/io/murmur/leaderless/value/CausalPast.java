package io.murmur.leaderless.value;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.version.VersionVector;

/// The causal history of a key that the author of a write has seen. The write supersedes exactly this history.
///
/// @param context the events that the author has seen
/// @param totals for a counter, the running total of each writer at those events
public record CausalPast(VersionVector context, Totals totals) {

    /// The empty history.
    public static final CausalPast EMPTY = new CausalPast(VersionVector.EMPTY, Totals.EMPTY);

    /// Returns the history of a key that is not a counter.
    public static CausalPast of(VersionVector context) {
        return new CausalPast(context, Totals.EMPTY);
    }

    /// Validates and returns a history that was received from a client or from another node.
    ///
    /// @throws MalformedBytes when a total belongs to an event that the context does not cover
    public static CausalPast validated(VersionVector context, Totals totals) {
        for (Totals.Entry entry : totals.entries()) {
            if (!context.covers(entry.dot())) {
                throw new MalformedBytes("the total up to " + entry.dot() + " is outside of its context");
            }
        }
        for (ElementTotals.Entry entry : totals.ofElements().entries()) {
            if (!context.covers(entry.event()) || !context.covers(entry.by())) {
                throw new MalformedBytes(
                        "the total of an element up to " + entry.event() + " is outside of its context");
            }
        }
        return new CausalPast(context, totals);
    }

    /// Returns the union of this history and `other`.
    public CausalPast merge(CausalPast other) {
        return new CausalPast(context.merge(other.context), totals.merge(context, other.totals, other.context));
    }
}
