package io.murmur.server.redis.group;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.InnerCall;
import io.murmur.server.redis.session.Session;
import io.murmur.shard.GroupPlan;
import java.util.List;

/// Handles transactions and commands with several keys in `paxos` namespaces. Paxos decides each key independently,
/// so these cannot be atomic. A few commands are executed one key at a time ([KeyByKey]), as in leaderless
/// namespaces. All other commands with several keys, and all transactions, are rejected.
final class PaxosCommands {

    private static final List<String> SPLITTABLE_COMMANDS = List.of("DEL", "UNLINK", "EXISTS", "TOUCH", "MGET");

    private PaxosCommands() {}

    /// Returns whether [#entryOf] must handle a command with these keys. That is the case if all keys are in `paxos`
    /// namespaces, and the command either has several different keys or is part of a transaction.
    static boolean handles(GroupPlan plan, List<Key> keys, Session session) {
        if (!plan.namespaceOf(keys.getFirst()).isPaxos()) {
            return false;
        }
        return (session.transaction() != null || keys.stream().anyMatch(key -> !key.equals(keys.getFirst())))
                && keys.stream().allMatch(key -> plan.namespaceOf(key).isPaxos());
    }

    static CommandRegistry.Entry entryOf(
            CommandFacts facts, List<Key> keys, Session session, GroupPlan plan, GroupSender sender) {
        Namespace namespace = plan.namespaceOf(keys.getFirst());
        if (session.transaction() != null) {
            return GroupHandlers.reject(facts, NamespaceErrors.noTransactions(namespace));
        }
        Reply refusal = NamespaceErrors.severalKeys(facts, namespace);
        if (!SPLITTABLE_COMMANDS.contains(facts.name())) {
            return GroupHandlers.reject(facts, refusal);
        }
        CommandHandler handler = call -> {
            if (call instanceof InnerCall) {
                // KV.ONCE and KV.FENCE give a guarantee for the whole command, which separate commands cannot keep.
                call.answer(refusal);
            } else {
                new KeyByKey(call, facts, keys, plan, sender).proceed();
            }
        };
        // The command has several steps, so it must not overlap with other commands of its connection.
        return GroupHandlers.routedEntry(facts, handler, true);
    }
}
