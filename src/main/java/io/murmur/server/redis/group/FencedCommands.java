package io.murmur.server.redis.group;

import io.murmur.access.rules.User;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandKeys;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.InnerCall;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.statistics.RefusedCommands;
import io.murmur.shard.GroupPlan;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Handles `KV.FENCE token command [argument...]` on the client's node. The group executes the wrapped command only
/// if its keys have not seen a higher fencing token, which protects them from a former holder of a lock.
///
/// This class validates the wrapped command and routes it like any other command. The group receives the whole
/// request and checks the token.
public final class FencedCommands {

    private static final Reply.Failure CANNOT_FENCE = new Reply.Failure(
            "NOTSUPPORTED",
            "KV.FENCE wraps one command on keys of a namespace with protocol = raft or paxos, outside of a transaction;"
                    + " not executed. Use a script for several commands, and put KV.ONCE before KV.FENCE.");
    private static final Reply CROSS_SLOT = new Reply.Failure(
            "CROSSSLOT", "the keys of a fenced command must share a slot, unless their namespace has together = on");

    private static final Reply PAXOS_NEEDS_ONE_KEY =
            new Reply.Failure("CROSSSLOT", "with protocol = paxos a fenced command works on one key; not executed");
    private static final Reply MISSING_TOKEN =
            new Reply.Failure("ERR", "the first argument of KV.FENCE must be a fencing token; not executed");

    private final CommandRegistry registry;
    private final CommandTable table;
    private final Supplier<@Nullable GroupPlan> plans;
    private final Arguments arguments;
    private final RefusedCommands refused;

    /// @param plans supplies the current plan of the groups, or null if the server has no groups
    public FencedCommands(
            CommandRegistry registry,
            CommandTable table,
            Supplier<@Nullable GroupPlan> plans,
            Arguments arguments,
            RefusedCommands refused) {
        this.refused = refused;
        this.registry = registry;
        this.table = table;
        this.plans = plans;
        this.arguments = arguments;
    }

    /// Registers the handler of `KV.FENCE`.
    public void register() {
        registry.serveUnqueued(LockCommands.FENCE, new GroupHandlers.Routed(this::handleFence));
    }

    /// Returns whether a request is a `KV.FENCE`, either by itself or wrapped in `KV.ONCE`. Such a request is a write
    /// even if the wrapped command only reads.
    static boolean isFenced(Request request) {
        return request.is(request.is(0, OnceCommands.NAME) ? OnceCommands.COMMAND_INDEX : 0, LockCommands.FENCE);
    }

    private void handleFence(Call call) {
        Session session = call.session();
        GroupPlan plan = plans.get();
        if (session.transaction() != null || plan == null) {
            call.answer(session.refuse(CANNOT_FENCE));
            return;
        } else if (table.find(call.request().bytesAt(1)) != null) {
            // A command name stands where the token belongs. Without this check, the client would get a misleading
            // "unknown command" error.
            call.answer(MISSING_TOKEN);
            return;
        }
        Request wrapped = call.request().subRequest(LockCommands.FENCED_COMMAND_INDEX);
        CommandRegistry.Entry entry = registry.entryOf(wrapped, session);
        CommandFacts facts = entry.facts();
        // An entry without facts belongs to an invalid or forbidden request, and its handler replies with the error.
        Reply error = facts == null ? null : validate(entry, facts, wrapped, session, plan);
        if (error == null) {
            entry.handler().handle(new InnerCall(call, wrapped, call.requestForGroup(), (reply, _) -> reply));
        } else {
            call.answer(error);
        }
    }

    /// Returns the error if the wrapped command cannot be fenced or the user lacks permission, or else null.
    private @Nullable Reply validate(
            CommandRegistry.Entry entry, CommandFacts facts, Request wrapped, Session session, GroupPlan plan) {
        List<Integer> positions = CommandKeys.positionsOf(facts, wrapped);
        if (positions.isEmpty()) {
            return CANNOT_FENCE;
        }
        List<Key> keys = positions.stream()
                .map(index -> arguments.key(wrapped, index, session.database()))
                .toList();
        Key firstKey = keys.getFirst();
        Namespace namespace = plan.namespaceOf(firstKey);
        if (namespace.isLeaderless()) {
            refused.record(firstKey, LockCommands.FENCE, Remedy.RAFT);
            return new Reply.Failure(CANNOT_FENCE.code(), CANNOT_FENCE.message() + " " + namespace.errorSuffix());
        } else if (!namespace.together() && keys.stream().anyMatch(key -> key.slot() != firstKey.slot())) {
            return namespace.isPaxos() ? PAXOS_NEEDS_ONE_KEY : CROSS_SLOT;
        } else if (!(entry.handler() instanceof GroupHandlers.Routed)) {
            return CANNOT_FENCE;
        }
        User user = session.restrictedUser();
        return user == null ? null : registry.recordDenial(session, user, user.fenceRefusal(facts, wrapped));
    }
}
