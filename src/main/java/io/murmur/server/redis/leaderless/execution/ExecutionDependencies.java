package io.murmur.server.redis.leaderless.execution;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.machine.Key;
import io.murmur.server.redis.cluster.ClusterView;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import io.murmur.server.redis.pubsub.KeyEvents;
import io.murmur.server.redis.scripts.NodeScripts;
import io.murmur.server.redis.statistics.RefusedCommands;
import java.util.Collection;
import java.util.function.LongSupplier;

/// The dependencies of the commands that the engine executes on leaderless keys. It is also their environment on the
/// client's node. Thread-safe.
///
/// @param engine an engine without scripts, which all connections share
/// @param functionsVersion returns the version of this node's function libraries
public record ExecutionDependencies(
        DataDependencies data,
        Engine engine,
        KeyEvents keyEvents,
        LongSupplier functionsVersion,
        NodeScripts scripts,
        RefusedCommands refused,
        int valueBytesMax)
        implements CommandEnvironment {

    ClusterView cluster() {
        return data.expiryOptions().cluster();
    }

    Namespace namespace(Key key) {
        return data.namespaces().of(key);
    }

    /// Returns whether one replica can execute a program on all these keys.
    boolean areTogether(Collection<Key> keys) {
        return keys.stream().map(this::placeOf).distinct().limit(2).count() <= 1;
    }

    /// The keys of one slot and one namespace.
    record Place(int slot, String namespace) {}

    Place placeOf(Key key) {
        return new Place(key.slot(), namespaceOf(key));
    }

    @Override
    public String namespaceOf(Key key) {
        return namespace(key).name();
    }

    @Override
    public long clockLeadMillis() {
        return cluster().clockLeadMillis();
    }

    @Override
    public boolean wantsEvents(char eventClass) {
        return keyEvents.wantsEvents(eventClass);
    }
}
