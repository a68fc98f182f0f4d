package io.murmur.server.redis.session;

import io.murmur.consensus.group.GroupId;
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

/// The commands since `MULTI`. Those on keys of `raft` namespaces and those that describe the server are kept for
/// `EXEC`; a transaction with any others is refused there. Written by the event loop of the connection only.
///
/// A command that is refused is answered with `QUEUED`, too, and `EXEC` tells the reason. After an error for a
/// queued command, clients such as phpredis send neither `EXEC` nor `DISCARD`, so all later commands would be
/// queued and never be carried out. Only what Redis itself says while it queues is told at once: that a command
/// does not exist or has the wrong number of arguments.
public final class Transaction {

    /// What one transaction may hold: as much as a leader should take at once.
    private static final long BYTES_MAX = 16L << 20;

    private static final Reply.Failure TOO_LARGE = new Reply.Failure(
            "TOOLARGE", "a transaction has room for " + (BYTES_MAX >> 20) + " MiB of commands; nothing was done");
    private static final Pattern FLUSH = Pattern.compile("flush(?:db|all)", Pattern.CASE_INSENSITIVE);

    /// For keys that one command or transaction cannot have together.
    public static final Reply.Failure SPREAD =
            new Reply.Failure("CROSSSLOT", "Keys in request don't hash to the same slot");

    /// A command that waits for `EXEC`.
    public record Queued(CommandFacts facts, Request request) {}

    /// A command that the client's node executes when the leader has executed the others.
    ///
    /// @param position of its reply in the reply to `EXEC`
    public record NodeCommand(int position, Request request) {}

    private final List<Queued> commands = new ArrayList<>();
    private final List<NodeCommand> nodeCommands = new ArrayList<>();
    private @Nullable GroupId group;
    private long bytes;
    private int database;
    private final AtomicInteger queued = new AtomicInteger();
    private Reply.@Nullable Failure fault;
    private String foreign = "";
    private int foreigners;
    private boolean mayFlush;
    private @Nullable GroupPlan firstPlan;
    private String leaderless = "";

    /// @param database of the connection at `MULTI`
    Transaction(int database) {
        this.database = database;
    }

    /// The database of the next command, and of the connection once the transaction is carried out.
    public int database() {
        return database;
    }

    /// How many commands were answered with `QUEUED`.
    public int queued() {
        return queued.get();
    }

    /// Whether `EXEC` follows `MULTI`.
    public boolean isEmpty() {
        return queued() == 0 && fault == null;
    }

    /// The commands on keys of `raft` namespaces.
    public List<Queued> commands() {
        return Collections.unmodifiableList(commands);
    }

    /// The commands about the server or the connection, in order.
    public List<NodeCommand> nodeCommands() {
        return Collections.unmodifiableList(nodeCommands);
    }

    /// The group of the keys; null if they have none.
    public @Nullable GroupId group() {
        return group;
    }

    /// Notes the plan that is in force at `MULTI`.
    public void beginUnder(GroupPlan plan) {
        firstPlan = plan;
    }

    /// Whether the current plan has routed all commands.
    public boolean isRoutedBy(GroupPlan current) {
        return current.equals(firstPlan);
    }

    /// Whether one of the commands [may flush][#mayFlush(Request)].
    public boolean mayFlush() {
        return mayFlush;
    }

    /// Whether a command flushes a database, or is a script whose text mentions that. Such a command may be sent to its
    /// leader twice, so other commands of its connection wait for it.
    public static boolean mayFlush(Request request) {
        return request.is(0, "FLUSHDB")
                || request.is(0, "FLUSHALL")
                || (request.is(0, "EVAL")
                        && FLUSH.matcher(new String(request.at(1), StandardCharsets.ISO_8859_1))
                                .find());
    }

    /// The memory that the commands take.
    public long bytes() {
        return bytes;
    }

    /// Adds a command that no transaction can have.
    void add() {
        queued.incrementAndGet();
    }

    /// Adds a command without keys that no transaction can have. `EXEC` names the first of them.
    void addForeign(String name) {
        add();
        foreign = foreigners++ == 0 ? name : foreign;
    }

    /// Adds a command for `EXEC`.
    ///
    /// @param where the group of its keys; null if it has none
    void add(Queued command, @Nullable GroupId where) {
        add();
        bytes += command.request().weight();
        if (bytes > BYTES_MAX) {
            note(TOO_LARGE);
        } else if (where != null && group != null && !group.equals(where)) {
            note(SPREAD);
        } else {
            group = where == null ? group : where;
            commands.add(command);
            mayFlush |= mayFlush(command.request());
            database = command.facts().name().equals("SELECT")
                    ? (int) command.request().number(1)
                    : database;
        }
    }

    /// @param sentence names the namespace of a key that no transaction can have
    void noteLeaderless(String sentence) {
        leaderless = " " + sentence;
    }

    /// Adds a command about the server or the connection, such as `INFO`.
    public void addForNode(Request request) {
        int position = queued.getAndIncrement();
        bytes += request.weight();
        if (bytes > BYTES_MAX) {
            note(TOO_LARGE);
        } else {
            nodeCommands.add(new NodeCommand(position, request));
        }
    }

    void refuse(Reply.Failure failure) {
        if (!isToldAtOnce(failure)) {
            add();
        }
        note(failure);
    }

    private void note(Reply.Failure failure) {
        fault = fault == null ? failure : fault;
        commands.clear();
        nodeCommands.clear();
    }

    static boolean isToldAtOnce(Reply.Failure failure) {
        return failure.code().equals("ERR");
    }

    /// The answer to `EXEC` if nothing can be done; null if the commands are to be carried out. `EXECABORT` tells
    /// clients that nothing was executed. No client retries it automatically.
    public @Nullable Reply refusal() {
        Reply.Failure known = fault;
        int accepted = commands.size() + nodeCommands.size();
        if (known != null) {
            String reason = isToldAtOnce(known) ? "." : ": " + known.code() + " " + known.sentence();
            return aborted(" because of previous errors" + reason);
        } else if (accepted > 0 && accepted == queued()) {
            return null;
        } else if (foreigners > 0 && accepted + foreigners == queued()) {
            return aborted(", nothing of it was done: " + foreign + " cannot be in one. Send it without MULTI.");
        }
        return aborted((group == null
                        ? ", nothing of it was done: only keys of namespaces with protocol = raft can be in one. Sent"
                                + " without MULTI, its commands are carried out one by one."
                        : ", nothing of it was done: a transaction takes only commands on keys of one namespace with"
                                + " protocol = raft, scripts, SELECT, PUBLISH, and commands that describe the server.")
                + leaderless);
    }

    private static Reply aborted(String reason) {
        return new Reply.Failure("EXECABORT", "Transaction discarded" + reason);
    }
}
