package io.murmur.server.redis.keyspace;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.MapReader;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.AccessLog;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.command.InnerCall;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Registers the commands that list, count or delete all keys, such as `SCAN`, `DBSIZE` and `FLUSHALL`.
public final class KeyspaceCommands {

    private final DataDependencies dependencies;
    private final ShownClusterCache cluster;
    private final Tracking tracking;
    private final AccessLog accessLog;
    private final @Nullable Groups groups;

    /// The dependencies for reaching the keys of `raft` and `paxos` namespaces.
    ///
    /// @param timeoutMillis the timeout of one command to a group
    public record Groups(Supplier<GroupPlan> plan, ClientCommands commands, int timeoutMillis) {}

    /// @param groups null if the node cannot have `raft` or `paxos` namespaces
    public KeyspaceCommands(
            DataDependencies dependencies,
            ShownClusterCache cluster,
            Tracking tracking,
            AccessLog accessLog,
            @Nullable Groups groups) {
        this.accessLog = accessLog;
        this.tracking = tracking;
        this.groups = groups;
        this.dependencies = dependencies;
        this.cluster = cluster;
    }

    /// Registers the handlers of these commands.
    public void registerIn(CommandRegistry registry) {
        serveListing(registry, "SCAN", call -> new Scan(call, dependencies, assignmentFor(call)).begin());
        serveListing(registry, "DBSIZE", this::databaseSize);
        serveListing(registry, "KEYS", call -> new KeyList(call, assignmentFor(call)).begin());
        serveListing(registry, "RANDOMKEY", call -> new RandomKey(call, assignmentFor(call)).begin());
        registry.serveExclusively("FLUSHDB", call -> {
                    int selected = call.session().database();
                    flush(call, selected, selected);
                })
                .serveExclusively("FLUSHALL", call -> flush(call, 0, cluster.databases() - 1));
        if (cluster.mode() == ServerMode.CLUSTER) {
            var slots = new SlotCommands(
                    cluster,
                    () -> groups == null ? List.of() : groups.plan().get().homesOfTogether());
            serveListing(registry, "CLUSTER COUNTKEYSINSLOT", slots::count);
            serveListing(registry, "CLUSTER GETKEYSINSLOT", slots::keys);
        }
    }

    private static void serveListing(CommandRegistry registry, String name, CommandHandler handler) {
        registry.serveExclusively(name, new ObservedListing(handler));
    }

    private void flush(Call call, int firstDatabase, int lastDatabase) {
        ShownCluster assignment = assignmentFor(call);
        Call invalidatingCall = new InnerCall(call, call.request(), call.request(), (reply, _) -> {
            // Replicas already send an invalidation for each deleted key. But Redis clients also expect one message
            // that invalidates all keys.
            tracking.onFlushed();
            return reply;
        });
        Flush flush = new Flush(invalidatingCall, dependencies, assignment, firstDatabase, lastDatabase);
        // The line comes first, because a flush that fails may still have deleted keys.
        accessLog.recordAction(
                call.session(), call.request().is(0, "FLUSHALL") ? "FLUSHALL" : "FLUSHDB of database " + firstDatabase);
        if (groups == null) {
            flush.begin();
            return;
        }
        call.session().requireLeaders();
        GroupPlan plan = groups.plan().get();
        // Each group belongs to one partition. This node flushes the groups of the partitions that it lists.
        List<GroupId> localGroups = plan.replicas().keySet().stream()
                .filter(group -> assignment.isListed(plan.homeOf(group)))
                .toList();
        flush.beginWithGroups(plan, localGroups, groups.commands(), groups.timeoutMillis());
    }

    private ShownCluster assignmentFor(Call call) {
        return cluster.forListing(call.session().mapReader());
    }

    /// Executes `DBSIZE`. A client with an outdated slot map would add up the counts of the wrong nodes, so it gets
    /// `MOVED` instead. If it asks again without having read the map on this connection, the connection is closed
    /// as well.
    private void databaseSize(Call call) {
        MapReader reader = call.session().mapReader();
        ShownCluster.SlotRange unknownRange = cluster.rangeUnknownTo(reader);
        if (unknownRange != null) {
            Reply moved = new Reply.Failure(
                    "MOVED",
                    unknownRange.first() + " " + unknownRange.node().host() + ":"
                            + unknownRange.node().port());
            if (reader.recordRedirect()) {
                call.answerAndClose(moved);
            } else {
                call.answer(moved);
            }
            return;
        }
        KeyCount.count(
                call,
                cluster.forCounting(reader),
                false,
                outcome -> call.answer(
                        outcome instanceof Outcome.Counted(var keys)
                                ? Reply.number(keys.in(call.session().database()))
                                : FailureReplies.of(outcome)));
    }
}
