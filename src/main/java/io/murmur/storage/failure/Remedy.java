package io.murmur.storage.failure;

/// The advice that error messages give to the operator of a damaged data directory.
public final class Remedy {

    /// The advice to fetch the data from the replicas on other nodes.
    public static final String REFILL =
            "move its directory db away and start the node once with --accept-loss, so that it"
                    + " fetches all data from the other nodes";

    /// Like [#REFILL], with the alternative of restoring a copy of the data directory.
    public static final String REFILL_OR_RESTORE = REFILL + "; or replace it with a complete copy";

    /// The advice for a data directory that cannot be repaired. An empty data directory alone is not enough, because
    /// other nodes know this node by the identity that was lost.
    public static final String RESTORE =
            "replace it with a complete copy, and start the node once with --accept-loss; or"
                    + " declare it lost by naming the remaining nodes in murmur recover, and start this"
                    + " node with an empty data directory";

    private Remedy() {}
}
