package io.murmur.replication;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.paxos.FenceListing;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.Key;
import io.murmur.membership.epochs.PrefixSearch;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.backup.GroupQueries;
import io.murmur.shard.GroupPlan;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/// Asks the groups of a namespace for the highest fencing token that they have issued. Thread-safe.
///
/// @param isRecordable whether all members can read an epoch with a token floor. Until then, the result is 0
public record IssuedTokens(GroupQueries queries, BooleanSupplier isRecordable) implements PrefixSearch.Tokens {

    @Override
    public OptionalLong lastTokenOf(Key example) {
        GroupPlan plan = queries.plan();
        Namespace namespace = plan.namespaceOf(example);
        List<GroupId> groups =
                isRecordable.getAsBoolean() ? plan.groupsAt(plan.namespaces().indexOf(namespace)) : List.of();
        long highest = 0;
        for (GroupId group : groups) {
            OptionalLong token = namespace.isPaxos() ? readFromRegisters(group) : readCounter(group);
            if (token.isEmpty()) {
                return token;
            }
            highest = Math.max(highest, token.getAsLong());
        }
        return OptionalLong.of(highest);
    }

    private OptionalLong readCounter(GroupId group) {
        return ask(group, Request.of(LockCommands.RAISE_TOKEN, "0")) instanceof Reply.Int(var token)
                ? OptionalLong.of(token)
                : OptionalLong.empty();
    }

    /// Each register of a Paxos group has its own counter, so all pages of [FenceListing#COMMAND] are read.
    private OptionalLong readFromRegisters(GroupId group) {
        long highest = 0;
        Request request = Request.of(FenceListing.COMMAND);
        while (ask(group, request) instanceof Reply.Array(var parts) && parts.get(1) instanceof Reply.Int(var token)) {
            highest = Math.max(highest, token);
            if (!(parts.getFirst() instanceof Reply.Bulk lastKey)) {
                return OptionalLong.of(highest);
            }
            request = Request.ofBytes(request.bytesAt(0), lastKey.bytes());
        }
        return OptionalLong.empty();
    }

    private Reply ask(GroupId group, Request command) {
        return queries.send(group, 0, new GroupOperation.Command(command)).join();
    }
}
