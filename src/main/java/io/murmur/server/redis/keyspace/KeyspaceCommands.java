package io.murmur.server.redis.keyspace;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.MapReader;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownCluster;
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
    private final Supplier<Collection<Integer>> mixed;

    /// @param mixed partitions of the map that have keys of any slot
    public KeyspaceCommands(DataSupplies supplies, ShownClusterCache cluster, Supplier<Collection<Integer>> mixed) {
        this.mixed = mixed;
        this.supplies = supplies;
        this.cluster = cluster;
    }

    /// Registers them.
    public void writeInto(CommandRegistry registry) {
        registry.serveAfterEarlier("SCAN", call -> new Scan(call, supplies, slotsOf(call)).begin())
                .serveAfterEarlier("DBSIZE", this::databaseSize)
                .serveAfterEarlier("KEYS", call -> new KeyList(call, slotsOf(call)).begin())
                .serveAfterEarlier("RANDOMKEY", call -> new RandomKey(call, slotsOf(call)).begin())
                .serveAfterEarlier("FLUSHDB", call -> {
                    int selected = call.session().database();
                    new Flush(call, supplies, slotsOf(call), selected, selected).begin();
                })
                .serveAfterEarlier(
                        "FLUSHALL",
                        call -> new Flush(call, supplies, slotsOf(call), 0, cluster.databases() - 1).begin());
        if (cluster.mode() == ServerMode.CLUSTER) {
            var slots = new SlotCommands(cluster, mixed);
            registry.serveAfterEarlier("CLUSTER COUNTKEYSINSLOT", slots::count)
                    .serveAfterEarlier("CLUSTER GETKEYSINSLOT", slots::keys);
        }
    }

    private ShownCluster slotsOf(Call call) {
        return cluster.toList(call.session().mapReader());
    }

    /// A client that is known to have an old map would add up wrong counts. If it does not read the map again after
    /// `MOVED`, or does so elsewhere, its connection is closed.
    private void databaseSize(Call call) {
        MapReader reader = call.session().mapReader();
        ShownCluster.SlotRange unknown = cluster.unknownTo(reader);
        if (unknown != null) {
            Reply moved = new Reply.Failure(
                    "MOVED",
                    unknown.first() + " " + unknown.node().host() + ":"
                            + unknown.node().port());
            if (reader.redirect()) {
                call.answerAndClose(moved);
            } else {
                call.answer(moved);
            }
            return;
        }
        KeyCount.count(
                call,
                cluster.toCount(reader),
                false,
                outcome -> call.answer(
                        outcome instanceof Outcome.Counted(var keys)
                                ? Reply.number(keys.in(call.session().database()))
                                : FailureReplies.of(outcome)));
    }
}
