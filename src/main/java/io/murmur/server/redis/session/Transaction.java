package io.murmur.server.redis.session;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.Value;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.GroupPlan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The commands that a connection has queued since `MULTI`. Only the connection's event loop modifies it.
///
/// The keys are either all in `raft` namespaces, or all leaderless. Otherwise `EXEC` rejects the transaction.
///
/// Most rejected commands still get the reply `QUEUED`, and `EXEC` reports the reason. This is because clients such
/// as phpredis send neither `EXEC` nor `DISCARD` after an error for a queued command. All their later commands would
/// be queued and never executed. Only errors that Redis also reports while queuing are reported at once, such as an
/// unknown command or a wrong number of arguments.
public final class Transaction {

    /// The maximum size of a transaction's commands. A leader should not have to accept more at once.
    private static final long BYTES_MAX = 16L << 20;

    private static final Reply.Failure TOO_LARGE = new Reply.Failure(
            "TOOLARGE", "a transaction can hold at most " + (BYTES_MAX >> 20) + " MiB of commands; nothing was done");
    private static final Pattern FLUSH = Pattern.compile("flush(?:db|all)", Pattern.CASE_INSENSITIVE);

    /// The error for keys that one command or transaction cannot use together.
    public static final Reply.Failure CROSS_SLOT =
            new Reply.Failure("CROSSSLOT", "Keys in request don't hash to the same slot");

    /// A command that waits for `EXEC`.
    public record Queued(CommandFacts facts, Request request) {}

    /// A command that the client's node executes itself, after the leader has executed the other commands.
    ///
    /// @param position the index of its reply within the reply to `EXEC`
    public record NodeCommand(int position, Request request) {}

    private final List<Queued> commands = new ArrayList<>();
    private final List<NodeCommand> nodeCommands = new ArrayList<>();
    private @Nullable GroupId group;
    private long bytes;
    private int database;
    private final AtomicInteger queuedCount = new AtomicInteger();
    /// The first error of a queued command; null if there was none.
    private Reply.@Nullable Failure firstError;
    private String firstUnrouted = "";

    /// The name of the first leaderless key, or null if there is none.
    private @Nullable Value firstLeaderlessKey;

    private boolean hasSeveralSteps;
    private boolean mayFlush;
    private @Nullable GroupPlan planAtMulti;
    /// The text that names the namespace of a key without a leader, for the error of `EXEC`; empty if there is no
    /// such key.
    private String leaderlessHint = "";

    /// @param database the database that is selected at `MULTI`
    Transaction(int database) {
        this.database = database;
    }

    /// Returns the database of the next queued command. The connection has this database after a successful `EXEC`.
    public int database() {
        return database;
    }

    /// Returns the number of commands that got the reply `QUEUED`.
    public int queuedCount() {
        return queuedCount.get();
    }

    /// Returns whether no command was queued or rejected since `MULTI`.
    public boolean isEmpty() {
        return queuedCount() == 0 && firstError == null;
    }

    /// Returns the commands that the leader will execute, in order.
    public List<Queued> commands() {
        return Collections.unmodifiableList(commands);
    }

    /// Returns the commands about the server or the connection, in order.
    public List<NodeCommand> nodeCommands() {
        return Collections.unmodifiableList(nodeCommands);
    }

    /// Returns the group of the transaction's keys, or null if no queued command has a key in a group.
    public @Nullable GroupId group() {
        return group;
    }

    /// Records the plan of the groups that is in force at `MULTI`.
    public void setPlanAtMulti(GroupPlan plan) {
        planAtMulti = plan;
    }

    /// Returns whether all commands were routed with the current plan, that is, whether the plan is unchanged since
    /// `MULTI`.
    public boolean isRoutedBy(GroupPlan current) {
        return current.equals(planAtMulti);
    }

    /// Returns whether one of the commands [may flush a database][#mayFlush(Request)].
    public boolean mayFlush() {
        return mayFlush;
    }

    /// Returns whether a command flushes a database, or is a script whose text mentions a flush. Such a command may
    /// be sent to its leader twice, so the other commands of its connection must wait for it.
    public static boolean mayFlush(Request request) {
        return request.is(0, "FLUSHDB")
                || request.is(0, "FLUSHALL")
                || (request.is(0, "EVAL")
                        && FLUSH.matcher(new String(request.bytesAt(1), StandardCharsets.ISO_8859_1))
                                .find());
    }

    /// Returns the memory that the queued commands use.
    public long bytes() {
        return bytes;
    }

    private void add() {
        queuedCount.incrementAndGet();
    }

    /// Stores a command that no group has taken, because its keys are leaderless or it has none.
    ///
    /// @param keyPositions the indexes of the command's keys
    public void addLeaderless(Queued command, List<Integer> keyPositions) {
        add();
        bytes += command.request().weight();
        if (bytes > BYTES_MAX) {
            fail(TOO_LARGE);
            return;
        }
        commands.add(command);
        firstUnrouted = firstUnrouted.isEmpty() && keyPositions.isEmpty()
                ? command.facts().name()
                : firstUnrouted;
        for (int position : keyPositions) {
            Value name = Value.ofOwned(command.request().bytesAt(position));
            firstLeaderlessKey = firstLeaderlessKey == null ? name : firstLeaderlessKey;
            hasSeveralSteps |= !name.equals(firstLeaderlessKey);
        }
        // The node may first have to look for the script of an EVALSHA.
        hasSeveralSteps |= keyPositions.isEmpty()
                || command.facts().name().startsWith("SORT")
                || command.facts().name().startsWith("EVALSHA");
    }

    /// Returns the name of the first command without keys that no group has taken; empty if there is none.
    public String firstUnrouted() {
        return firstUnrouted;
    }

    /// Returns whether no group can execute the transaction.
    public boolean isLeaderless() {
        return firstLeaderlessKey != null || !firstUnrouted.isEmpty();
    }

    /// Returns whether a leaderless transaction is more than one operation on one key.
    public boolean hasSeveralSteps() {
        return hasSeveralSteps && isLeaderless();
    }

    /// Stores a command for `EXEC`.
    ///
    /// @param commandGroup the group of the command's keys; null if it has no keys
    void add(Queued command, @Nullable GroupId commandGroup) {
        add();
        bytes += command.request().weight();
        if (bytes > BYTES_MAX) {
            fail(TOO_LARGE);
        } else if (commandGroup != null && group != null && !group.equals(commandGroup)) {
            fail(CROSS_SLOT);
        } else {
            group = commandGroup == null ? group : commandGroup;
            commands.add(command);
            hasSeveralSteps = true;
            mayFlush |= mayFlush(command.request());
            database = command.facts().name().equals("SELECT")
                    ? (int) command.request().number(1)
                    : database;
        }
    }

    /// Records that the transaction uses a key without a leader.
    ///
    /// @param namespaceHint the text that names the key's namespace
    void recordLeaderlessKey(String namespaceHint) {
        leaderlessHint = " " + namespaceHint;
    }

    /// Stores a command about the server or the connection, such as `INFO`.
    public void addNodeCommand(Request request) {
        int position = queuedCount.getAndIncrement();
        bytes += request.weight();
        if (bytes > BYTES_MAX) {
            fail(TOO_LARGE);
        } else {
            nodeCommands.add(new NodeCommand(position, request));
        }
    }

    /// Records that a command was rejected, so that `EXEC` fails.
    void refuse(Reply.Failure failure) {
        if (!isReportedImmediately(failure)) {
            add();
        }
        fail(failure);
    }

    /// Makes `EXEC` reject the transaction because of this error.
    public void fail(Reply.Failure failure) {
        firstError = firstError == null ? failure : firstError;
        // `EXEC` will fail, so the stored commands are not needed.
        commands.clear();
        nodeCommands.clear();
    }

    /// Returns whether a queued command gets this error at once, instead of `QUEUED`.
    static boolean isReportedImmediately(Reply.Failure failure) {
        return failure.code().equals("ERR");
    }

    /// Returns the error with which `EXEC` must reject the transaction, or null if the commands can be executed. The
    /// code `EXECABORT` tells clients that nothing was executed. No client retries it automatically.
    public @Nullable Reply refusal() {
        Reply.Failure error = firstError;
        if (error != null) {
            String reason = isReportedImmediately(error) ? "." : ": " + error.code() + " " + error.message();
            return abortError(" because of previous errors" + reason);
        } else if (group == null || !isLeaderless()) {
            return null;
        }
        return abortError(
                firstLeaderlessKey == null
                        ? ", not executed: " + firstUnrouted + " cannot be in a transaction. Send it without MULTI."
                        : ", not executed: a transaction cannot mix leaderless keys with those of a namespace"
                                + " with protocol = raft." + leaderlessHint);
    }

    private static Reply abortError(String reason) {
        return new Reply.Failure("EXECABORT", "Transaction discarded" + reason);
    }
}
