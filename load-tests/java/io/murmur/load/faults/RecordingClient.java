package io.murmur.load.faults;

import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.load.target.RespClient;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A client of one node that records its commands and their replies. It has one connection at a time. Not
/// thread-safe.
///
/// A command that must not be applied twice is retried with `KV.ONCE` until it gets a reply. Other commands are never
/// retried.
final class RecordingClient implements AutoCloseable {

    /// The client's timeout. It is longer than `murmur.redis.command-timeout`, after which the node itself reports
    /// the outcome of a command.
    static final int TIMEOUT_MILLIS = 6_000;

    /// The error code of an `EXEC` that executed nothing.
    private static final String ABORTED = "EXECABORT";

    private final String name;
    private final int node;
    private final InetSocketAddress address;
    private final List<Recorded> history = new ArrayList<>();
    private final List<Wait> waits = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private final Map<String, Integer> errors = new TreeMap<>();
    private @Nullable RespClient connection;
    private long waitingSinceNanos;
    private boolean isWaiting;
    private @Nullable PendingRetry pendingRetry;
    private int ids;

    /// A command that was sent with an operation id, and has no reply yet.
    private record PendingRetry(Step step, String id, long sentNanos) {}

    RecordingClient(String name, int node, InetSocketAddress address) {
        this.name = name;
        this.node = node;
        this.address = address;
    }

    List<Recorded> history() {
        return history;
    }

    List<Wait> waits() {
        return waits;
    }

    /// Returns one message for each wrong reply that the history does not show.
    List<String> faults() {
        return faults;
    }

    /// Returns how often each error code occurred.
    Map<String, Integer> errors() {
        return errors;
    }

    /// Executes a step, or retries an earlier step that got no reply.
    ///
    /// @return whether the step was served. A transaction that was aborted by a watched key counts as served
    boolean execute(Step next) {
        Step step = pendingRetry == null ? next : pendingRetry.step();
        if (!isWaiting) {
            isWaiting = true;
            waitingSinceNanos = System.nanoTime();
        }
        boolean isServed = false;
        try {
            connect();
            isServed = isServed(step.watched() == null ? ask(step) : askWatching(step, step.watched()));
        } catch (IOException e) {
            // The command in flight is recorded without a reply. The next step needs a new connection.
            errors.merge(connection == null ? "no connection" : "no answer", 1, Integer::sum);
            close();
        }
        if (isServed) {
            endWait();
        }
        return isServed;
    }

    private void endWait() {
        waits.add(new Wait(node, waitingSinceNanos, System.nanoTime()));
        isWaiting = false;
    }

    private Reply askWatching(Step step, String key) throws IOException {
        Reply watch = exchange(false, List.of(List.of("WATCH", key)));
        if (!watch.equals(Replies.OK)) {
            return watch;
        }
        Reply before = ask(new Step(step.family(), null, false, List.of(List.of("GET", key))));
        Reply reply = ask(step);
        if (isServed(before)
                && reply instanceof Reply.Array(var answers)
                && !answers.getFirst().equals(before)) {
            faults.add("a transaction of " + name + " was executed, although " + key + " had changed from "
                    + textOf(before) + " to " + textOf(answers.getFirst()) + " since WATCH");
        }
        return reply;
    }

    private static String textOf(Reply value) {
        return value.equals(Replies.NULL) ? "nothing" : value.toString();
    }

    private Reply askOnce(Step step) throws IOException {
        PendingRetry current =
                pendingRetry == null ? new PendingRetry(step, name + "-" + ++ids, System.nanoTime()) : pendingRetry;
        pendingRetry = current;
        List<String> command = new ArrayList<>(List.of("KV.ONCE", current.id()));
        command.addAll(step.commands().getFirst());
        Reply reply = exchange(false, List.of(command));
        if (isServed(reply)) {
            recordRetried(current, new Outcome.Answered(System.nanoTime(), reply));
        } else if (reply instanceof Reply.Failure failure) {
            // An earlier attempt may have been executed, whatever the reply to this attempt says.
            errors.merge(failure.code(), 1, Integer::sum);
        }
        return reply;
    }

    private void recordRetried(PendingRetry done, Outcome outcome) {
        history.add(new Recorded(
                done.step().family(), new Operation(name, done.step().requests(), false, done.sentNanos(), outcome)));
        pendingRetry = null;
    }

    /// Sends the commands of a step and records them.
    private Reply ask(Step step) throws IOException {
        if (step.isForOnce()) {
            return askOnce(step);
        }
        Outcome outcome = new Outcome.Unanswered();
        long sentNanos = System.nanoTime();
        try {
            Reply reply = exchange(step.isTransaction(), step.commands());
            outcome = outcomeOf(reply, step.watched() != null, System.nanoTime());
            if (reply instanceof Reply.Failure failure && !isServed(reply)) {
                errors.merge(failure.code(), 1, Integer::sum);
            }
            return reply;
        } finally {
            history.add(new Recorded(
                    step.family(), new Operation(name, step.requests(), step.isTransaction(), sentNanos, outcome)));
        }
    }

    /// Derives the outcome of an operation from its reply.
    static Outcome outcomeOf(Reply reply, boolean isWatching, long nanos) {
        boolean hasWatchedKeyChanged = isWatching && (reply.equals(Replies.NULL_ARRAY) || reply.equals(Replies.NULL));
        if (isUnknown(reply)) {
            return new Outcome.Unanswered();
        }
        return isRefusal(reply) || hasWatchedKeyChanged ? new Outcome.Refused() : new Outcome.Answered(nanos, reply);
    }

    private static boolean isServed(Reply reply) {
        return !isUnknown(reply) && !isRefusal(reply);
    }

    private static boolean isUnknown(Reply reply) {
        return reply instanceof Reply.Failure failure && failure.code().equals("UNKNOWN");
    }

    /// Returns whether a reply is a rejection. Errors such as that of `INCR` on a non-numeric string are regular
    /// replies, which the checker verifies.
    private static boolean isRefusal(Reply reply) {
        return reply instanceof Reply.Failure failure
                && (failure.code().equals(ABORTED) || new RespClient.RefusedException(failure.code()).isNotExecuted());
    }

    private RespClient connect() throws IOException {
        RespClient connected = connection;
        if (connected == null) {
            connected = new RespClient(address, TIMEOUT_MILLIS);
            connection = connected;
        }
        return connected;
    }

    /// Sends all commands as one pipeline, as real clients do.
    ///
    /// @return the reply to the single command, or to `EXEC`
    private Reply exchange(boolean isTransaction, List<List<String>> commands) throws IOException {
        RespClient connected = connect();
        List<List<String>> sent = new ArrayList<>(commands);
        if (isTransaction) {
            sent.addFirst(List.of("MULTI"));
            sent.addLast(List.of("EXEC"));
        }
        connected.sendAll(sent);
        for (int i = 1; i < sent.size(); i++) {
            connected.answer();
        }
        return connected.answer();
    }

    /// Closes the connection, and ends the current waiting time, if any.
    void end() {
        if (isWaiting) {
            endWait();
        }
        if (pendingRetry != null) {
            recordRetried(pendingRetry, new Outcome.Unanswered());
        }
        close();
    }

    @Override
    public void close() {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (IOException e) {
            // No command is in flight on the connection, so the error does not matter.
            return;
        } finally {
            connection = null;
        }
    }
}
