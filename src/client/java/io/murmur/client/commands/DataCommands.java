package io.murmur.client.commands;

/// The commands of all data types.
///
/// Keys, the names of fields, and stream ids are strings. Values, list elements and members have the type `V`. The
/// lists, sets and maps of a result cannot be modified, and keep the order of the reply.
///
/// @param <V> the type of the values
public interface DataCommands<V>
        extends KeyCommands,
                StringCommands<V>,
                HashCommands<V>,
                ListCommands<V>,
                SetCommands<V>,
                SortedSetCommands<V>,
                StreamCommands<V>,
                HyperLogLogCommands<V>,
                BitCommands,
                GeoCommands<V> {}
