// Generated from ../DataCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

/// The commands of all data types.
///
/// Keys, the names of fields, and stream ids are strings. Values, list elements and members have the type `V`. The
/// lists, sets and maps of a result cannot be modified, and keep the order of the reply.
///
/// @param <V> the type of the values

public interface AsyncDataCommands<V>
        extends AsyncKeyCommands,
                AsyncStringCommands<V>,
                AsyncHashCommands<V>,
                AsyncListCommands<V>,
                AsyncSetCommands<V>,
                AsyncSortedSetCommands<V>,
                AsyncStreamCommands<V>,
                AsyncHyperLogLogCommands<V>,
                AsyncBitCommands,
                AsyncGeoCommands<V> {}
