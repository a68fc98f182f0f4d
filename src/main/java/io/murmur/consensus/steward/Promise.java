package io.murmur.consensus.steward;

import io.murmur.consensus.register.Acceptor;

/// What a steward keeps on its disk.
///
/// @param incarnation of the data directory that has forgotten no promise. Under any other one the node is silent
/// @param epoch that the register of `acceptor` decides
public record Promise(long incarnation, long epoch, Acceptor acceptor) {

    /// Of a data directory that has never promised anything.
    ///
    /// @param incarnation its own one; 0 if it has lost data, and may have
    public static Promise none(long incarnation) {
        return new Promise(incarnation, 0, Acceptor.NEW);
    }
}
