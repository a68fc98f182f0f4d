package io.murmur.leaderless.operation.message;

import io.murmur.leaderless.value.change.Refusal;

/// The reason why an operation failed. Every reason except [#UNKNOWN] guarantees that the operation was not executed.
public enum Failure {
    /// This node has too many operations in flight.
    OVERLOADED,
    /// Fewer replicas are reachable than the quorum requires. Nothing was sent.
    TOO_FEW_OWNERS,
    /// A read did not get enough replies in time, or the partition map has just changed.
    TRY_AGAIN,
    /// The write may or may not have been executed. A retry with the same operation id is safe.
    UNKNOWN,
    /// The key would have too many siblings. The client should read the key, and write with the causal context of
    /// that read.
    TOO_MANY_SIBLINGS,
    /// The disk is full.
    DISK_FULL,
    /// The clock of the coordinator differs too much from those of the other nodes.
    CLOCK_AHEAD,
    /// The causal context does not belong to this key, or to this cluster.
    FOREIGN_CONTEXT,
    /// The object that is stored on the coordinator's node is corrupt.
    ROTTEN,
    /// An expiry was requested, but the key has no value on the coordinator's node.
    NO_SUCH_KEY,
    /// An increment was requested, but the value on the coordinator's node is not a number.
    NOT_A_NUMBER,
    /// The result of an increment does not fit into 64 bits.
    OUT_OF_RANGE,
    /// The key has another type. If the coordinator detected this only after elements were written, it has removed
    /// those elements again.
    WRONG_TYPE,
    /// The collection would have too many elements.
    TOO_MANY_ELEMENTS,
    /// The cluster is a new region, and still copies the data of a linked cluster.
    COPYING;

    /// Returns whether the cause is specific to one node, so that another replica may succeed. Overload does not
    /// count, because further attempts would make it worse.
    public boolean isSpecificToNode() {
        return switch (this) {
            case TOO_FEW_OWNERS, TRY_AGAIN, DISK_FULL, CLOCK_AHEAD, ROTTEN -> true;
            case OVERLOADED,
                    UNKNOWN,
                    TOO_MANY_SIBLINGS,
                    FOREIGN_CONTEXT,
                    NO_SUCH_KEY,
                    NOT_A_NUMBER,
                    OUT_OF_RANGE,
                    WRONG_TYPE,
                    TOO_MANY_ELEMENTS,
                    COPYING -> false;
        };
    }

    /// Returns whether the failure depends on the contents of the key on the coordinator's node. Other replicas may
    /// have other contents, and so may disagree.
    public boolean dependsOnKeyContents() {
        return switch (this) {
            case NO_SUCH_KEY, NOT_A_NUMBER, OUT_OF_RANGE, WRONG_TYPE, TOO_MANY_ELEMENTS -> true;
            case OVERLOADED,
                    TOO_FEW_OWNERS,
                    TRY_AGAIN,
                    UNKNOWN,
                    TOO_MANY_SIBLINGS,
                    DISK_FULL,
                    CLOCK_AHEAD,
                    FOREIGN_CONTEXT,
                    ROTTEN,
                    COPYING -> false;
        };
    }

    /// Returns the failure for a write whose event the local replica refused to create.
    public static Failure fromCreateRefusal(Refusal refusal) {
        return switch (refusal) {
            case OVERLOADED -> OVERLOADED;
            case NOT_AN_OWNER, BOOTSTRAPPING, SEEN_BEFORE, BEHIND, LOOKED_UP -> TRY_AGAIN;
            case TOO_MANY_SIBLINGS -> TOO_MANY_SIBLINGS;
            case DISK_FULL -> DISK_FULL;
            case CLOCK_AHEAD -> CLOCK_AHEAD;
            case FOREIGN_CONTEXT -> FOREIGN_CONTEXT;
            case ROTTEN -> ROTTEN;
            case NO_SUCH_KEY -> NO_SUCH_KEY;
            case NOT_A_NUMBER -> NOT_A_NUMBER;
            case OUT_OF_RANGE -> OUT_OF_RANGE;
            case WRONG_TYPE -> WRONG_TYPE;
            case TOO_MANY_ELEMENTS -> TOO_MANY_ELEMENTS;
        };
    }
}
