package io.murmur.leaderless.value;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.version.VersionVector;

/// The causal history that a writer has seen of a key. The write supersedes exactly this history. Immutable.
///
/// @param context the events that the writer has seen
/// @param totals of a counter: the running total of each actor at those events
public record CausalPast(VersionVector context, Totals totals) {

    /// The history of a writer that has seen nothing.
    public static final CausalPast NOTHING = new CausalPast(VersionVector.EMPTY, Totals.EMPTY);

    /// The history of a key that is not a counter.
    public static CausalPast of(VersionVector context) {
        return new CausalPast(context, Totals.EMPTY);
    }

    /// A history received from a client or another node.
    ///
    /// @throws MalformedBytes when a total belongs to an event outside of the context
    public static CausalPast said(VersionVector context, Totals totals) {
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

    /// The union of both histories.
    public CausalPast merge(CausalPast other) {
        return new CausalPast(context.merge(other.context), totals.merge(context, other.totals, other.context));
    }
}
