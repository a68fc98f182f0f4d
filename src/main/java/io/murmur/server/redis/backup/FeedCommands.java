package io.murmur.server.redis.backup;

import io.murmur.access.rules.User;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.FeedNames;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.shard.GroupPlan;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Serves `KV.CHANGES`, which lists the streams of a namespace's change feed.
///
/// @param queries null if the node has no `raft` or `paxos` namespace
public record FeedCommands(
        NamespaceSource namespaces, @Nullable GroupQueries queries) {

    public void registerIn(CommandRegistry registry) {
        registry.serve("KV.CHANGES", this::changes);
    }

    private void changes(Call call) {
        Request request = call.request();
        if (request.size() > 2) {
            throw new CommandError("wrong number of arguments for 'kv.changes' command");
        }
        String name = request.size() == 1 ? "default" : new String(request.bytesAt(1), StandardCharsets.UTF_8);
        List<Namespace> all = namespaces.current().all();
        Namespace namespace = all.stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandError("there is no such namespace; KV.TOPOLOGY lists them"));
        User user = call.session().restrictedUser();
        if (user != null && !user.mayRead(Value.of(FeedNames.streamOf(name)).bytes())) {
            throw new CommandError("NOPERM", "a change feed needs read rights on all keys of its namespace");
        } else if (namespace.protocol() != ReplicationProtocol.RAFT) {
            throw new CommandError(
                    "NOTSUPPORTED", "only raft has a change feed, and the namespace is " + namespace.describe());
        } else if (namespace.changes().isSuspended()) {
            throw FeedNames.suspendedError(name, namespace.changes().millis());
        } else if (!namespace.changes().isOn() || queries == null) {
            throw FeedNames.offError(name);
        }
        GroupPlan plan = queries.plan();
        call.await(
                GroupQueries.allOf(plan.replicas().keySet().stream()
                        .filter(group -> plan.namespaceOf(group).name().equals(name))
                        .map(group -> queries.send(group, 0, new GroupOperation.DescribeFeed()))
                        .toList()),
                call::answer);
    }
}
