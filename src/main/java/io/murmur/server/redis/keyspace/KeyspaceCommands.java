package io.murmur.server.redis.keyspace;

import io.murmur.core.operation.message.Outcome;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.data.DataSupplies;
import io.murmur.server.redis.data.FailureReplies;
import java.util.Collection;
import java.util.function.Supplier;

/// Registers the commands that list, count or delete keys.
public final class KeyspaceCommands {

    private final DataSupplies supplies;
    private final ShownClusterCache cluster;
    private final KeyCount keyCount;
    private final Supplier<Collection<Integer>> mixed;

    /// @param mixed partitions of the map that have keys of any slot
    public KeyspaceCommands(DataSupplies supplies, ShownClusterCache cluster, Supplier<Collection<Integer>> mixed) {
        this.mixed = mixed;
        this.supplies = supplies;
        this.cluster = cluster;
        this.keyCount = new KeyCount(cluster);
    }

    /// Registers them.
    public void writeInto(CommandRegistry registry) {
        registry.serveAfterEarlier("SCAN", call -> new Scan(call, supplies, cluster).begin())
                .serveAfterEarlier("DBSIZE", this::databaseSize)
                .serveAfterEarlier("KEYS", call -> new KeyList(call, cluster).begin())
                .serveAfterEarlier("RANDOMKEY", call -> new RandomKey(call, cluster).begin())
                .serveAfterEarlier("FLUSHDB", call -> {
                    int selected = call.session().database();
                    new Flush(call, supplies, cluster, selected, selected).begin();
                })
                .serveAfterEarlier(
                        "FLUSHALL", call -> new Flush(call, supplies, cluster, 0, cluster.databases() - 1).begin());
        if (cluster.mode() == ServerMode.CLUSTER) {
            var slots = new SlotCommands(cluster, mixed);
            registry.serveAfterEarlier("CLUSTER COUNTKEYSINSLOT", slots::count)
                    .serveAfterEarlier("CLUSTER GETKEYSINSLOT", slots::keys);
        }
    }

    private void databaseSize(Call call) {
        keyCount.count(
                call,
                false,
                outcome -> call.answer(
                        outcome instanceof Outcome.Counted(var keys)
                                ? Reply.number(keys.in(call.session().database()))
                                : FailureReplies.of(outcome)));
    }
}
