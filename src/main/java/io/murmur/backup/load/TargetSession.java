package io.murmur.backup.load;

import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.LoginRefused;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A connection to the cluster that retries commands after temporary errors, and fails over to another node when its
/// node fails. Not thread-safe.
///
/// The methods that send commands throw [CommandFailed] if the disk is full, if a size limit refuses, if the user lacks
/// a permission, or if no command has succeeded within the timeout. They return all other errors as replies.
public final class TargetSession implements AutoCloseable {

    private static final String UNKNOWN = "UNKNOWN";
    private static final Set<String> TEMPORARY_ERRORS =
            Set.of(UNKNOWN, "OVERLOADED", "TRYAGAIN", "CLUSTERDOWN", "CLOCKAHEAD", "LOADING");
    /// The error codes that may affect only one node, so that the retry should go to another node.
    private static final Set<String> NODE_LOCAL_ERRORS = Set.of("CLUSTERDOWN", "CLOCKAHEAD", "LOADING");

    /// The timeout for reading a reply. It is longer than a node takes to reply with `UNKNOWN` to a long command.
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(40);

    private static final long PAUSE_MILLIS_FIRST = 20;
    private static final long PAUSE_MILLIS_MAX = 1_000;
    private static final int PIPELINE_COMMANDS_MAX = 1_000;

    /// The final reply to a command, after all retries.
    ///
    /// @param isRetry whether an earlier attempt may also have been executed
    public record Result(Reply reply, boolean isRetry) {}

    private final List<Address> addresses;
    private final RedisLogin login;
    private final Duration retryTimeout;

    /// Whether a namespace is known to have stale reads by default.
    private final boolean hasStaleReads;

    private final ClusterTime time;
    private final long moveRun;
    private final String operationId = UUID.randomUUID().toString();
    /// The databases for which `SELECT` has succeeded on the current connection.
    private final BitSet verifiedDatabases = new BitSet();
    private @Nullable RedisConnection connection;
    private int nodeIndex;
    private int database;
    private long sequence;
    /// The next delay of the backoff; 0 until the current request has failed for the first time.
    private long pauseMillis;
    private long failingSinceNanos;

    TargetSession(
            List<Address> addresses, RedisLogin login, Duration retryTimeout, boolean hasStaleReads, ClusterTime time) {
        this(addresses, login, retryTimeout, hasStaleReads, time, 0);
    }

    /// @param moveRun the run of a move to whose hidden copy the commands go, or 0
    TargetSession(
            List<Address> addresses,
            RedisLogin login,
            Duration retryTimeout,
            boolean hasStaleReads,
            ClusterTime time,
            long moveRun) {
        this.moveRun = moveRun;
        this.time = time;
        this.hasStaleReads = hasStaleReads;
        this.addresses = addresses;
        this.login = login;
        this.retryTimeout = retryTimeout;
    }

    /// Tries each node once, starting with `firstNode`. Returns the index of the node that accepted the connection,
    /// or -1 if no node did.
    int connect(int firstNode) {
        nodeIndex = firstNode;
        for (int tried = 0; tried < addresses.size(); tried++) {
            try {
                if (!isConnectionLimit(ensureConnected().call("PING"))) {
                    return nodeIndex;
                }
            } catch (IOException | CommandFailed _) {
                // The node is down, or has rejected the user. Try the next node.
            }
            switchNode();
        }
        return -1;
    }

    /// See [TargetCluster#nowMillis].
    public long nowMillis() {
        return time.millis();
    }

    /// Sends a command that is safe to execute twice.
    ///
    /// @param arguments the name and the arguments of the command, in any form that [Resp#request] accepts
    public Reply send(int databaseNumber, Object... arguments) throws CommandFailed, InterruptedException {
        return send(new TargetCommand(databaseNumber, Resp.request(arguments)));
    }

    /// Sends a command that is safe to execute twice.
    public Reply send(TargetCommand command) throws CommandFailed, InterruptedException {
        return sendAll(List.of(command)).getFirst().reply();
    }

    /// Sends a command like [#send], but throws [CommandFailed] if the reply is an error.
    public Reply sendOrThrow(int databaseNumber, Object... arguments) throws CommandFailed, InterruptedException {
        return throwIfError(arguments[0].toString(), send(databaseNumber, arguments));
    }

    /// Sends a command that the caller can do without. Unlike [#send], this returns a missing permission as a reply.
    public Reply sendOptional(Object... arguments) throws CommandFailed, InterruptedException {
        List<TargetCommand> command = List.of(new TargetCommand(0, Resp.request(arguments)));
        pauseMillis = 0;
        Reply reply = sendWithoutRetry(command).getFirst();
        while (isTemporary(reply)) {
            backOff(reply, false);
            reply = sendWithoutRetry(command).getFirst();
        }
        return reply;
    }

    /// Tells the node that a backup, export, restore or import begins, for its audit log. An error is ignored: earlier
    /// releases lack the command, and the node logs a missing permission with the user and the address too.
    public void announce(String task, String detail) throws CommandFailed, InterruptedException {
        var _ = sendOptional("KV.BACKUP", "BEGIN", task, detail);
    }

    static Reply throwIfError(String command, Reply reply) throws CommandFailed {
        if (reply instanceof Reply.Failure failure) {
            throw new CommandFailed(ExitCode.FAILURE, "the cluster has refused " + command + ": " + failure.text());
        }
        return reply;
    }

    /// Returns those of the given keys that exist in the cluster. The databases of the keys must be enabled.
    public List<Key> findExisting(List<Key> keys) throws CommandFailed, InterruptedException {
        List<Key> existingKeys = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += PIPELINE_COMMANDS_MAX) {
            List<Key> batch = keys.subList(from, Math.min(keys.size(), from + PIPELINE_COMMANDS_MAX));
            List<Result> results = sendAll(batch.stream()
                    .map(key -> TargetCommand.forKey(key, "EXISTS"))
                    .toList());
            IntStream.range(0, batch.size())
                    .filter(i -> Resp.number(results.get(i).reply(), 0) > 0)
                    .forEach(i -> existingKeys.add(batch.get(i)));
        }
        return existingKeys;
    }

    /// Sends commands as a pipeline, and retries those that fail temporarily. A retry can reorder the commands, and
    /// can execute a command twice.
    public List<Result> sendAll(List<TargetCommand> commands) throws CommandFailed, InterruptedException {
        time.renewIfDue(this);
        List<Result> results = new ArrayList<>(Collections.nCopies(commands.size(), new Result(Replies.NULL, false)));
        // The indexes of the commands that have no final reply yet.
        List<Integer> open = IntStream.range(0, commands.size()).boxed().toList();
        pauseMillis = 0;
        while (!open.isEmpty()) {
            List<Reply> replies =
                    sendWithoutRetry(open.stream().map(commands::get).toList());
            List<Integer> toRetry = new ArrayList<>();
            for (int i = 0; i < open.size(); i++) {
                Reply reply = throwIfFatal(replies.get(i));
                int index = open.get(i);
                results.set(index, new Result(reply, results.get(index).isRetry() || isUnknown(reply)));
                if (isTemporary(reply)) {
                    toRetry.add(index);
                }
            }
            if (!toRetry.isEmpty()) {
                // If any command has completed, the cluster is making progress, and the timeout starts again.
                backOff(results.get(toRetry.getFirst()).reply(), toRetry.size() < open.size());
            }
            open = toRetry;
        }
        return results;
    }

    /// Executes a command on `raft` or `paxos` keys exactly once.
    public Reply sendExactlyOnce(TargetCommand command) throws CommandFailed, InterruptedException {
        // A retry carries the same id and sequence number, so the cluster executes the command only once.
        List<Object> arguments = new ArrayList<>(List.of("KV.ONCE", operationId, "SEQ", ++sequence));
        IntStream.range(0, command.request().size())
                .forEach(i -> arguments.add(command.request().bytesAt(i)));
        return send(new TargetCommand(command.database(), Resp.requestOf(arguments)));
    }

    /// Executes commands on `raft` keys as one transaction, exactly once.
    ///
    /// @return an array with the reply to each command, or an error if none of the commands was executed
    public Reply sendTransaction(List<TargetCommand> commands) throws CommandFailed, InterruptedException {
        List<TargetCommand> wrappedCommands = new ArrayList<>(commands.size() + 2);
        wrappedCommands.add(new TargetCommand(commands.getFirst().database(), Resp.request("MULTI")));
        wrappedCommands.addAll(commands);
        wrappedCommands.add(new TargetCommand(
                commands.getLast().database(), Resp.request("KV.ONCE", operationId, "SEQ", ++sequence, "EXEC")));
        pauseMillis = 0;
        while (true) {
            List<Reply> replies = sendWithoutRetry(wrappedCommands);
            Reply execReply = replies.getLast();
            // Prefer the error of a queued command, which is more specific than EXECABORT.
            Reply reply = throwIfFatal(replies.stream()
                    .filter(candidate -> execReply instanceof Reply.Failure && candidate instanceof Reply.Failure)
                    .findFirst()
                    .orElse(execReply));
            if (!isTemporary(reply) && !isTemporary(execReply)) {
                return withoutSelects(commands, reply);
            }
            backOff(isTemporary(execReply) ? execReply : reply, false);
        }
    }

    /// Removes the replies to the `SELECT` commands that this session inserted into a transaction.
    private static Reply withoutSelects(List<TargetCommand> commands, Reply reply) {
        if (!(reply instanceof Reply.Array(var elements)) || elements.size() == commands.size()) {
            return reply;
        }
        List<Reply> commandReplies = new ArrayList<>();
        int replyIndex = 0;
        for (int i = 0; i < commands.size(); i++) {
            // A SELECT was inserted wherever the database changes. Skip its reply.
            replyIndex +=
                    i > 0 && commands.get(i).database() != commands.get(i - 1).database() ? 1 : 0;
            commandReplies.add(elements.get(replyIndex++));
        }
        return new Reply.Array(commandReplies);
    }

    /// Sends commands once, without retries. If the connection breaks, each command without a reply gets the error
    /// `UNKNOWN`. If no connection can be made, each command gets `CLUSTERDOWN`.
    public List<Reply> sendWithoutRetry(List<TargetCommand> commands) throws CommandFailed {
        List<Reply> replies = new ArrayList<>(commands.size());
        String errorCode = "CLUSTERDOWN";
        try {
            RedisConnection open = connectionFor(commands);
            // From here on, a broken connection leaves it unknown whether the commands were executed.
            errorCode = UNKNOWN;
            sendPipeline(open, commands, replies);
        } catch (LoginRefused refused) {
            throw CommandFailed.loginRefused(describeRefusal(String.valueOf(refused.getMessage())));
        } catch (IOException lost) {
            Reply failure = new Reply.Failure(
                    errorCode, "the plain port " + addresses.get(nodeIndex) + ": " + lost.getMessage());
            replies.addAll(Collections.nCopies(commands.size() - replies.size(), failure));
            switchNode();
        }
        return replies;
    }

    private RedisConnection ensureConnected() throws IOException, CommandFailed {
        RedisConnection open = connection;
        if (open == null) {
            open = new RedisConnection(
                    addresses.get(nodeIndex).host(), addresses.get(nodeIndex).port(), login, READ_TIMEOUT);
            connection = open;
            database = 0;
            verifiedDatabases.clear();
            verifiedDatabases.set(0);
            chooseHiddenCopy(open);
            chooseLinearizableReads(open);
        }
        return open;
    }

    /// Protects the connection from namespaces with stale reads, including those that get this setting later. Earlier
    /// releases lack the command, and the user may lack the permission. Both matter only if such a namespace
    /// exists.
    private void chooseLinearizableReads(RedisConnection open) throws IOException, CommandFailed {
        Reply reply = open.call("KV.READS", "LINEARIZABLE");
        if (reply instanceof Reply.Failure failure && isConnectionLimit(reply)) {
            throw new IOException(failure.text());
        } else if (hasStaleReads) {
            throwIfError("KV.READS, which is needed because a namespace has stale reads", reply);
        }
    }

    private void chooseHiddenCopy(RedisConnection open) throws IOException, CommandFailed {
        if (moveRun != 0 && open.call("KV.MOVE", "TARGET", Long.toString(moveRun)) instanceof Reply.Failure failure) {
            // A later command on this connection would change the keys that clients use.
            close();
            if (isConnectionLimit(failure)) {
                throw new IOException(failure.text());
            }
            throw new CommandFailed(ExitCode.FAILURE, KeyNames.maskControlCharacters(failure.message()));
        }
    }

    private RedisConnection connectionFor(List<TargetCommand> commands) throws IOException, CommandFailed {
        RedisConnection open = ensureConnected();
        // Try each database before the pipeline. If a SELECT failed inside the pipeline, the following commands would
        // run in the wrong database.
        for (TargetCommand command : commands) {
            if (!verifiedDatabases.get(command.database())) {
                throwIfError("SELECT", open.call("SELECT", Integer.toString(command.database())));
                database = command.database();
                verifiedDatabases.set(database);
            }
        }
        return open;
    }

    private void sendPipeline(RedisConnection open, List<TargetCommand> commands, List<Reply> replies)
            throws IOException {
        List<Request> requests = new ArrayList<>(commands.size());
        BitSet selectPositions = new BitSet();
        for (TargetCommand command : commands) {
            // A failed transaction does not execute its SELECT commands. After such a transaction, `database` is -1,
            // which forces a new SELECT.
            if (command.database() != database) {
                database = command.database();
                selectPositions.set(requests.size());
                requests.add(Resp.request("SELECT", database));
            }
            requests.add(command.request());
        }
        if (!selectPositions.isEmpty() && commands.getFirst().request().is(0, "MULTI")) {
            database = -1;
        }
        int[] received = {0};
        open.sendPipeline(requests, reply -> {
            // Drop the replies to the inserted SELECT commands.
            if (!selectPositions.get(received[0]++)) {
                replies.add(isConnectionLimit(reply) ? new Reply.Failure("CLUSTERDOWN", Resp.text(reply)) : reply);
            }
        });
    }

    private static Reply throwIfFatal(Reply reply) throws CommandFailed {
        if (!(reply instanceof Reply.Failure failure)) {
            return reply;
        }
        return switch (failure.code()) {
            case "DISKFULL" ->
                throw new CommandFailed(
                        ExitCode.FAILURE, "the cluster has no disk space for more keys: " + failure.text());
            case "OOM" ->
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "a size limit has no room for more keys; raise size-max with murmur plan, and run the command"
                                + " again. The cluster has replied: " + failure.text());
            case "MOVEENDED" -> throw new CommandFailed(ExitCode.FAILURE, failure.message());
            case "NOAUTH" -> throw CommandFailed.loginRefused(describeRefusal(failure.text()));
            case "NOPERM" -> throw new CommandFailed(ExitCode.FAILURE, describeRefusal(failure.text()));
            default -> reply;
        };
    }

    private static String describeRefusal(String error) {
        return "the Redis port of the cluster refuses this user; check --user and its rules: "
                + KeyNames.maskControlCharacters(error);
    }

    private static boolean isTemporary(Reply reply) {
        return reply instanceof Reply.Failure failure && TEMPORARY_ERRORS.contains(failure.code());
    }

    /// Returns whether the node has too many connections. The node then sends this error instead of the first
    /// reply, and executes nothing.
    private static boolean isConnectionLimit(Reply reply) {
        return reply instanceof Reply.Failure failure && failure.text().startsWith("ERR max number of clients");
    }

    private static boolean isUnknown(Reply reply) {
        return reply instanceof Reply.Failure failure && failure.code().equals(UNKNOWN);
    }

    /// Waits before a retry, with exponential backoff. Throws if no command has succeeded within the timeout.
    private void backOff(Reply error, boolean hasProgressed) throws CommandFailed, InterruptedException {
        if (hasProgressed || pauseMillis == 0) {
            failingSinceNanos = System.nanoTime();
            pauseMillis = PAUSE_MILLIS_FIRST;
        } else if (System.nanoTime() - failingSinceNanos > retryTimeout.toNanos()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the cluster has executed no command within --timeout; the last error was " + Resp.text(error));
        }
        if (connection != null
                && error instanceof Reply.Failure failure
                && NODE_LOCAL_ERRORS.contains(failure.code())) {
            switchNode();
        }
        Pause.millis(pauseMillis);
        pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * pauseMillis);
    }

    private void switchNode() {
        close();
        nodeIndex = (nodeIndex + 1) % addresses.size();
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
