package io.murmur.script;

import io.murmur.access.rules.Refusal;
import io.murmur.access.rules.User;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.lock.LockCommands;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.lua.Budget;
import org.jspecify.annotations.Nullable;

/// Executes the commands of one running script on the engine, like a client connection. It tracks the selected
/// database and the protocol, and checks which commands the script may call.
final class ScriptClient {
    private static final int STEPS_PER_RULE_BYTE = 4;

    private final CommandTable table;
    private final Engine engine;
    private final Workspace keys;
    private final boolean isReadOnly;
    private final Budget budget;
    private final @Nullable User user;
    private Client client;

    ScriptClient(CommandTable table, Engine engine, Invocation call, boolean isReadOnly, Budget budget) {
        Client caller = call.client();
        budget.work((long) STEPS_PER_RULE_BYTE * caller.userRules().length());
        this.table = table;
        this.engine = engine;
        this.keys = call.keys();
        this.isReadOnly = isReadOnly;
        this.budget = budget;
        this.user = caller.userRules().isEmpty() ? null : User.of(caller.userName(), caller.userRules());
        // A script always starts with RESP2, whatever protocol its caller uses.
        this.client = new Client(caller.database(), false, caller.userName(), caller.userRules());
    }

    boolean isResp3() {
        return client.isResp3();
    }

    void setResp3(boolean isResp3) {
        client = new Client(client.database(), isResp3, client.userName(), client.userRules());
    }

    /// Looks up the command or subcommand of a request. Returns null if it is unknown.
    @Nullable
    CommandFacts find(Request request) {
        CommandFacts facts = table.find(request.at(0));
        if (facts == null || facts.keys().hasAny() || request.size() == 1) {
            return facts;
        }
        CommandFacts subcommand = table.findSubcommand(request);
        return subcommand == null && !table.isContainer(facts) ? facts : subcommand;
    }

    /// Checks the permissions of the user. Returns the error reply if the user may not send `request`, and null
    /// otherwise.
    @Nullable
    Reply refusal(CommandFacts facts, Request request) {
        if (user == null) {
            return null;
        }
        budget.scan((long) client.userRules().length() * request.size());
        try {
            Refusal refusal = user.refusal(facts, request);
            return refusal == null ? null : Reply.error("ACL failure in script: " + refusal.message());
        } catch (CommandError error) {
            return error.reply();
        }
    }

    Reply send(Request request) {
        budget.work(CommandCost.STEPS_AT_LEAST);
        CommandFacts facts = find(request);
        if (facts == null) {
            return Reply.error("Unknown Redis command called from script");
        }
        if (!facts.accepts(request.size())) {
            return Reply.error("Wrong number of args calling Redis command from script");
        }
        if (!facts.isServed()) {
            return facts.refusal();
        }
        // KV.ONCE and KV.FENCE wrap another command, which would bypass these checks.
        if (facts.group().equals("scripting")
                || facts.name().equals("KV.ONCE")
                || facts.name().equals(LockCommands.FENCE)
                || !engine.knows(request.at(0))) {
            return Reply.error("This Redis command is not allowed from script");
        }
        Reply refusal = refusal(facts, request);
        if (refusal != null) {
            return refusal;
        }
        if (isReadOnly && (facts.flags().contains("write") || facts.name().endsWith("PUBLISH"))) {
            return Reply.error("Write commands are not allowed from read-only scripts.");
        }
        long stepsBefore = keys.steps();
        Reply reply = engine.run(request, keys, client);
        budget.work(keys.steps() - stepsBefore);
        Client next = client.after(request, reply);
        // Reject a SELECT of a database that is not enabled.
        if (next.database() != client.database()
                && next.database() >= keys.environment().databases()) {
            return Replies.DATABASES_OFF;
        }
        client = next;
        // Commands never block inside a script.
        var _ = keys.takeBlocked();
        if (!(reply instanceof Reply.Failure)) {
            budget.work(CommandCost.of(facts, request, keys, client.database()));
        }
        return reply;
    }
}
