package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Link;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.ReadMode;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One run of the body of a [transaction][MurmurClient#transaction]. Not thread-safe.
///
/// Reads are executed at once. Writes are collected, and executed together after the body has returned. So a read does
/// not see the writes of its own transaction. [#reads] and [#writes] have the methods for all data types.
public final class Transaction {
    private final Caller caller;
    /// The exclusive connection. Holding it admits all requests of this run, even while the client is closing.
    private final int connectionId;
    private final long deadlineNanos;
    private final List<Command> writes = new ArrayList<>();
    private final QueuedReplies queuedReplies = new QueuedReplies();
    /// The connection on which the keys that were read are watched, or null if no keys are watched.
    private @Nullable Link watchLink;
    private byte @Nullable [] watchedKey;
    private boolean hasLostWatches;
    private boolean isFinished;

    private Transaction(Caller caller, int connectionId, long deadlineNanos) {
        this.caller = caller;
        this.connectionId = connectionId;
        this.deadlineNanos = deadlineNanos;
    }

    static List<Reply> run(Caller caller, Consumer<Transaction> body) {
        long deadlineNanos = caller.deadline();
        int round = 0;
        do {
            int connectionId = caller.limits().acquireConnection(deadlineNanos);
            if (connectionId == Request.ANY_CONNECTION) {
                throw new NotExecutedException(
                        "the transaction", caller.limits().rejectionReason(), "");
            }
            Transaction transaction = new Transaction(caller, connectionId, deadlineNanos);
            try {
                body.accept(transaction);
                Reply replies = transaction.commit();
                if (!replies.isNull()) {
                    // Leave out the reply to the EXISTS that `commit` may have added.
                    return replies.asList().subList(0, transaction.writes.size());
                }
            } finally {
                transaction.finish();
                transaction.queuedReplies.complete(caller, transaction.writes);
            }
        } while (caller.backOffBeforeWrite(round++, deadlineNanos));
        throw new NotExecutedException(
                "the transaction", "the keys that it reads have changed in each of " + round + " runs", "CONFLICT");
    }

    /// Returns commands that are executed at once, like [#read]. They refuse writes, and commands without keys.
    public Commands reads() {
        return this::read;
    }

    /// Returns commands that are executed at the commit, like [#add]. A read among them sees the earlier writes, and a
    /// blocking command does not wait.
    ///
    /// Their futures complete on the calling thread before the transaction returns, so the body cannot wait for
    /// them. If the body runs again, the futures of its earlier run fail with a [NotExecutedException].
    public AsyncCommands writes() {
        return this::queue;
    }

    private CompletableFuture<Reply> queue(Object... words) {
        add(words);
        return queuedReplies.futureOf(writes.size() - 1);
    }

    /// Returns the value of a key, or null if the key does not exist. The transaction commits only if the key stays
    /// unchanged.
    public @Nullable String get(String key) {
        return read("GET", key).asText();
    }

    /// Executes any command that reads keys. The transaction commits only if those keys stay unchanged.
    public Reply read(Object... words) {
        Command command = toCommand(words);
        if (command.effect() != Command.Effect.READS || command.keys().isEmpty() || command.mayBlock()) {
            throw new IllegalArgumentException(command.name() + " does not just read keys. Use add() for writes");
        }
        Command watch = Command.of(Stream.<Object>concat(Stream.of("WATCH"), command.keys().stream())
                .toArray());
        Request watchRequest = new Request(List.of(watch), false, connectionId, watchLink, null, false);
        Outcome outcome = caller.awaitAdmitted(watchRequest, deadlineNanos);
        // A null reply means that the connection with the earlier watches was lost.
        hasLostWatches |= caller.replyOrThrow(watchRequest, outcome).isNull();
        watchLink = outcome.link();
        watchedKey = command.keys().get(0);
        if (!hasLostWatches
                && caller.awaitTopology(deadlineNanos).namespaceOf(watchedKey).isPassive()) {
            // Another replica may have an older value than the one that is watched.
            Request pinned = new Request(List.of(command), false, connectionId, watchLink, null, false);
            Outcome read = caller.awaitAdmitted(pinned, deadlineNanos);
            hasLostWatches =
                    read.kind() != Outcome.Kind.ANSWERED && read.reply().isNull();
            if (!hasLostWatches) {
                return caller.replyOrThrow(pinned, read);
            }
        }
        // A stale read could miss a write from before the WATCH, which the commit would then overwrite.
        Request readRequest = caller.requestOf(command, ReadMode.LINEARIZABLE);
        return caller.replyOrThrow(readRequest, caller.awaitAdmitted(readRequest, deadlineNanos));
    }

    /// Adds any command to the commands that are executed at the commit.
    public void add(Object... words) {
        writes.add(toCommand(words));
    }

    /// Adds a command that sets a key to a string, a byte array, a number or a UUID.
    public void set(String key, Object value) {
        add("SET", key, value);
    }

    /// Adds a command that adds to a counter.
    public void increment(String key, long by) {
        add("INCRBY", key, by);
    }

    /// Adds a command that deletes a key.
    public void delete(String key) {
        add("DEL", key);
    }

    private Command toCommand(Object... words) {
        if (isFinished) {
            throw new IllegalStateException("the body of this transaction has already returned");
        }
        return Command.of(words).requireStateless();
    }

    /// Executes the collected writes, and returns their replies. Returns [Reply#NULL] if the body must run again.
    private Reply commit() {
        List<Command> commands = new ArrayList<>(writes);
        if (watchedKey != null
                && commands.stream().allMatch(command -> command.keys().isEmpty())) {
            // The node stores the operation id with the keys of the commands, so at least one command needs a key.
            commands.add(Command.of("EXISTS", watchedKey));
        }
        if (hasLostWatches || commands.isEmpty()) {
            return hasLostWatches ? Reply.NULL : Reply.list(List.of());
        }
        Request request = new Request(commands, true, connectionId, watchLink, null, false);
        if (caller.awaitTopology(deadlineNanos).splitsTransactionOn(request.keys())) {
            throw new NotExecutedException(
                    "the transaction",
                    "it would not be atomic. Give its keys the same {tag} in one namespace, or use protocol = raft",
                    "EXECABORT");
        }
        Outcome outcome = caller.awaitAdmitted(request, deadlineNanos);
        // A successful EXEC has cleared the watches on its connection.
        boolean areWatchesCleared =
                outcome.kind() == Outcome.Kind.ANSWERED && Objects.equals(outcome.link(), watchLink);
        watchLink = areWatchesCleared ? null : watchLink;
        return queuedReplies.recordCommit(() -> caller.replyOrThrow(request, outcome));
    }

    private void finish() {
        isFinished = true;
        if (watchLink == null) {
            caller.limits().releaseConnection(connectionId);
        } else {
            // Watches remain on the connection. Close it, so that they cannot abort its next transaction.
            caller.loop().disconnect(watchLink, () -> caller.limits().releaseConnection(connectionId));
        }
    }
}
