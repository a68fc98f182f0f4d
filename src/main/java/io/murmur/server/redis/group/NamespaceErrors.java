package io.murmur.server.redis.group;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandKeys;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import io.murmur.server.redis.session.Transaction;
import io.murmur.server.redis.statistics.RefusedCommands;
import io.murmur.shard.GroupPlan;
import java.util.List;

/// Builds the errors that a command gets because of the namespace of a key. The errors name that namespace, because
/// it is not obvious to the client: the client sees only a key prefix, and keys without a configured prefix belong to
/// `default`.
public final class NamespaceErrors {

    private NamespaceErrors() {}

    /// Returns the error for a command that needs a `raft` or `paxosNamespace` namespace, but was sent for leaderless
    /// keys.
    public static Reply needsLeader(CommandFacts facts, Call call, DataDependencies dependencies) {
        List<Integer> positions = CommandKeys.positionsOf(facts, call.request());
        return positions.isEmpty()
                ? facts.refusal()
                : dependencies.withNamespace(facts.refusal(), call.request(), positions.getFirst());
    }

    /// Counts a command that needs `protocol = raft`, for the namespace of its first key.
    ///
    /// @param name the name under which operators see the command
    public static void recordNeedsRaft(RefusedCommands refused, String name, CommandFacts facts, Request request) {
        CommandKeys.ofRefused(facts, request, 0).stream()
                .findFirst()
                .ifPresent(key -> refused.record(key, name, Remedy.RAFT));
    }

    /// Returns the `CROSSSLOT` error for two keys that one command or transaction cannot use together. Either they
    /// are in different groups, or only one of them is in a group.
    static Reply crossSlot(Namespace first, Namespace second) {
        // The keys are in different groups of one namespace, which is the case that Redis Cluster has too.
        if (first.equals(second)) {
            return Transaction.CROSS_SLOT;
        }
        String reason;
        if (first.protocol() != second.protocol()) {
            reason = "some of the keys are in a namespace with protocol = "
                    + (first.isLeaderless() ? second : first).protocol().settingName()
                    + ", others are not; not executed";
        } else if (first.commit() == CommitProtocol.OFF && second.commit() == CommitProtocol.OFF) {
            reason = Transaction.CROSS_SLOT.message();
        } else {
            reason = "all keys of a command or transaction must be in one namespace; not executed";
        }
        return new Reply.Failure(
                "CROSSSLOT",
                reason + ". They are in the namespaces " + first.describe() + " and " + second.describe() + ". "
                        + Invocation.ONE_NAMESPACE_ADVICE + ".");
    }

    static Reply crossSlot(GroupPlan plan, GroupId first, GroupId second) {
        return crossSlot(plan.namespaceOf(first), plan.namespaceOf(second));
    }

    static Reply notServed(CommandFacts facts, Namespace namespace) {
        return new Reply.Failure(
                "NOTSUPPORTED",
                facts.name() + " is not supported in namespaces with protocol = "
                        + namespace.protocol().settingName() + ". Use a key of another namespace. "
                        + namespace.errorSuffix());
    }

    static Reply severalKeys(CommandFacts facts, Namespace paxosNamespace) {
        return new Reply.Failure(
                "NOTSUPPORTED",
                facts.name() + " on several keys cannot be atomic with protocol = paxos; not executed. Send a command"
                        + " for each key, or use a namespace with protocol = raft. " + paxosNamespace.errorSuffix());
    }

    static Reply noTransactions(Namespace paxosNamespace) {
        return new Reply.Failure(
                "NOTSUPPORTED",
                "a transaction needs keys of a namespace with protocol = raft. Send the commands without MULTI, or"
                        + " use a script for several commands on one key. " + paxosNamespace.errorSuffix());
    }

    static Reply scriptWithoutKeys() {
        return new Reply.Failure(
                "NOTSUPPORTED",
                "a script without keys needs a namespace with protocol = raft, or a leaderless default namespace."
                        + " Declare the key that the script uses.");
    }

    static Reply otherDatabase(Namespace namespace) {
        return new Reply.Failure(
                "CROSSSLOT",
                "in the namespace " + namespace.name()
                        + " the keys of another database are in other slots; not executed");
    }

    static Reply reserved(String namespace) {
        return new Reply.Failure(
                "TRYAGAIN",
                "the namespace " + namespace + " is being added or changed; not executed, try again in a moment");
    }
}
