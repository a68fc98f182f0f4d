package io.murmur.cluster.bootstrap.durable;

import io.murmur.machine.Value;

/// The libraries of Lua functions, as an epoch stores them.
///
/// @param content all libraries, in a format that only the package `script` reads; empty if there are none
/// @param changes the number of epochs that have changed the libraries
public record StoredFunctions(Value content, long changes) {

    /// The state of a cluster that has never had a library.
    public static final StoredFunctions NONE = new StoredFunctions(Value.EMPTY, 0);
}
