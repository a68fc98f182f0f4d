package io.murmur.server.redis;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keys.ListingCommands;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.messaging.pubsub.RelayedService;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.backup.GroupQueries;
import io.murmur.server.redis.scripts.NodeScripts;
import io.murmur.server.redis.scripts.ScriptPeers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Connects this node's [NodeScripts] to the groups and to the other nodes. Their messages travel through the streams
/// of the publish/subscribe broker.
///
/// @param groups null if the node cannot have groups
record ScriptHost(RedisServer.Services services, @Nullable GroupQueries groups) implements ScriptPeers.Network {

    static NodeScripts open(RedisServer.Services services, @Nullable GroupQueries groups) {
        RedisServer.RaftServices raft = services.raft();
        ScriptHost host =
                new ScriptHost(services, groups == null ? null : groups.withTimeout(ScriptPeers.TIMEOUT_MILLIS));
        // The thread exists only while there is work. `NodeScripts` limits the queue.
        Executor compiler = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name("murmur-scripts").daemon(true).factory());
        NodeScripts scripts =
                new NodeScripts(host, host::findInGroup, raft == null ? () -> 0 : raft.functions()::version, compiler);
        services.broker().setRelayReceiver(RelayedService.SCRIPTS, scripts::receive);
        return scripts;
    }

    @Override
    public List<NodeId> reachable() {
        return services.cluster().hasLeaderlessCommands() ? services.broker().reachableNodes() : List.of();
    }

    @Override
    public void send(NodeId to, byte[] message) {
        services.broker().relay(RelayedService.SCRIPTS, to, message);
    }

    /// One group is enough, because `SCRIPT EXISTS` reports only the scripts that all groups have.
    private CompletionStage<List<Value>> findInGroup(String digest) {
        GroupId group = groups == null
                ? null
                : groups.plan().replicas().keySet().stream().findFirst().orElse(null);
        if (groups == null || group == null || !services.cluster().hasLeaderlessCommands()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return groups.send(group, 0, new GroupOperation.Command(Request.of(ListingCommands.LOADED_SCRIPTS, digest)))
                .thenApply(reply -> reply instanceof Reply.Array(var sources)
                        ? sources.stream()
                                .map(source -> Value.ofOwned(((Reply.Bulk) source).bytes()))
                                .toList()
                        : List.of());
    }
}
