package io.murmur.consensus.steward;

import io.murmur.consensus.register.Acceptor;

/// The acceptor state that a steward keeps on disk. A *steward* is one of the nodes that decide the cluster's next
/// epoch.
///
/// @param incarnation the incarnation (the random id of a data directory's history) for which no promise is known to
///     be lost. If the node has another incarnation, it does not act as an acceptor
/// @param epoch the epoch that the register of `acceptor` decides
public record Promise(long incarnation, long epoch, Acceptor acceptor) {

    /// Returns the state of a data directory without a stored promise.
    ///
    /// @param incarnation the directory's own incarnation, or 0 if it has lost data and may therefore have
    ///     forgotten a promise
    public static Promise none(long incarnation) {
        return new Promise(incarnation, 0, Acceptor.NEW);
    }
}
