package io.murmur.leaderless.execution;

import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a program may do in a lane, and what it learns about the cluster.
///
/// @param node provides the subscribers and monitors of this node, and its reply to `INFO`
record LaneEnvironment(
        CommandEnvironment node,
        CommandTable table,
        Program.Origin origin,
        CommandRunner.Keys keys,
        boolean mayUseKeysOfSlot)
        implements CommandEnvironment {

    /// The commands without keys that do not depend on other keys.
    private static final List<String> WITHOUT_KEYS =
            List.of("PING", "ECHO", "TIME", "PUBLISH", "SPUBLISH", "SELECT", "WAIT", "WAITAOF");

    @Override
    public boolean abortsForForeignKey() {
        return true;
    }

    @Override
    public @Nullable Reply refusalOf(Request command) {
        CommandFacts facts = factsOf(command);
        if (facts == null || WITHOUT_KEYS.contains(facts.name())) {
            return null;
        }
        boolean needsRaft = facts.state() == CommandState.RAFT;
        // The engine has Murmur's own commands only in their form for Raft and Paxos.
        if (!needsRaft && facts.keys().hasKeys() && !facts.name().startsWith("KV.")) {
            return null;
        }
        node.onRefused(
                keys.declared().getFirst(),
                facts.name() + " in a script",
                !facts.keys().hasKeys());
        return needsRaft
                ? facts.refusal()
                : new Reply.Failure(
                        "NOTSUPPORTED",
                        facts.name() + " cannot be in a script here. "
                                + keys.namespace().errorSuffix());
    }

    @Override
    public Reply.@Nullable Failure readOnlyError(Request command) {
        return node.readOnlyError(command);
    }

    @Override
    public void onForeignKey(Request command) {
        CommandFacts facts = factsOf(command);
        if (facts != null) {
            node.onRefused(keys.declared().getFirst(), facts.name() + " on an undeclared key", true);
        }
    }

    private @Nullable CommandFacts factsOf(Request command) {
        CommandFacts named = table.find(command.bytesAt(0));
        return named != null && table.isContainer(named) ? table.findSubcommand(command) : named;
    }

    @Override
    public long clockLeadMillis() {
        return origin.clockLeadMillis();
    }

    @Override
    public boolean wantsEvents(char eventClass) {
        return origin.eventClasses().indexOf(eventClass) >= 0;
    }

    @Override
    public String namespaceOf(Key key) {
        return keys.namespace().name();
    }

    @Override
    public int databases() {
        return node.databases();
    }

    @Override
    public boolean isMonitored() {
        return node.isMonitored();
    }

    @Override
    public void onScriptCommand(int database, Request command) {
        if (!keys.isTrial()) {
            node.onScriptCommand(database, command);
        }
    }

    @Override
    public String describeNode(Request info, int database) {
        return node.describeNode(info, database);
    }

    @Override
    public long countSubscribers(byte[] channel, boolean isSharded) {
        return node.countSubscribers(channel, isSharded);
    }
}
