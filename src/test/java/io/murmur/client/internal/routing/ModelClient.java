package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A simulated client: a [Dispatcher] with several users. Each user makes one call at a time, and often continues a
/// call whose outcome is unknown.
final class ModelClient {

    static final int USERS = 4;

    private static final int TICK_MILLIS = 20;
    private static final List<String> PREFIXES = List.of("", "spread:", "paxos:", "active:");

    final ModelTransport transport;

    /// Whether calls that begin now have enough time and a reachable majority. If false, their timeouts are short.
    boolean expectsSuccess;

    boolean isStopped;

    private final Timeline time;
    private final Ledger ledger;
    private final ModelCluster cluster;
    private final String name;
    private int operations;
    private int unknowns;

    ModelClient(String name, int users, Timeline time, Ledger ledger, ModelCluster cluster, Sabotage sabotage) {
        this.name = name;
        this.time = time;
        this.ledger = ledger;
        this.cluster = cluster;
        this.transport = new ModelTransport(time, ledger, cluster, sabotage);
        tick(sabotage == Sabotage.SKIP_TICKS ? 20 * TICK_MILLIS : TICK_MILLIS);
        IntStream.range(0, users).forEach(user -> next(Link.EXCLUSIVE_FIRST + user));
    }

    private void tick(int periodMillis) {
        transport.dispatcher.tick(time.nanos());
        time.after(periodMillis, () -> tick(periodMillis));
    }

    /// Starts the next call of a user.
    ///
    /// @param lane the user's exclusive connection
    private void next(int lane) {
        if (!isStopped) {
            time.within(300, () -> begin(lane));
        }
    }

    private void begin(int lane) {
        String prefix = time.oneOf(PREFIXES);
        String key = prefix + time.random.nextInt(4);
        String tag = "#" + name + operations++;
        boolean isActive = prefix.equals("active:");
        switch (time.random.nextInt(isActive || prefix.equals("paxos:") ? 4 : 6)) {
            case 0 -> read(Request.of(Command.of("HGET", key, tag)), tag, lane);
            case 1 -> write(Request.of(Command.of("INCRBY", key, tag)), tag, null, lane);
            case 2 -> write(Request.of(Command.of("SET", key, tag)), tag, null, lane);
            case 3 -> {
                Command command =
                        isActive ? Command.of("KV.DEL", key, "CONTEXT", tag) : Command.of("EVAL", "", 1, key, tag);
                write(Request.of(command), tag, null, lane);
            }
            case 4 ->
                write(transaction(key, tag, time.chance(50) ? lane : Request.ANY_CONNECTION, null), tag, null, lane);
            default -> watch(key, tag + "watched", lane);
        }
    }

    private static Request transaction(String key, String tag, int lane, @Nullable Link watchedAt) {
        return new Request(List.of(Command.of("INCRBY", key, tag)), true, lane, watchedAt, null, false);
    }

    private void read(Request request, String tag, int lane) {
        call(request, null, outcome -> {
            boolean isRight = outcome.kind() == Outcome.Kind.NOT_EXECUTED
                    || outcome.reply().equals(Reply.string(tag));
            ledger.require(isRight, () -> "the read " + tag + " has ended with " + outcome);
            next(lane);
        });
    }

    private void watch(String key, String tag, int lane) {
        call(Request.of(Command.of("WATCH", key)).onConnection(lane), null, outcome -> {
            if (outcome.kind() == Outcome.Kind.ANSWERED) {
                time.within(100, () -> write(transaction(key, tag, lane, outcome.link()), tag, null, lane));
            } else {
                next(lane);
            }
        });
    }

    private void write(Request request, String tag, @Nullable Identity earlier, int lane) {
        call(request, earlier, outcome -> {
            ledger.ended(tag, outcome);
            ledger.reached((earlier == null ? "" : "continued ") + outcome.kind());
            Identity retry = outcome.retry();
            if (retry != null && !isStopped && time.chance(70)) {
                time.within(time.oneOf(List.of(1, 500)), () -> write(request, tag, retry, lane));
            } else {
                next(lane);
            }
        });
    }

    int timeoutMillis() {
        return expectsSuccess ? 10_000 : time.oneOf(List.of(10, 300, 2_000, 6_000));
    }

    void call(Request request, @Nullable Identity earlier, Consumer<Outcome> then) {
        int timeoutMillis = timeoutMillis();
        boolean mustSucceed = expectsSuccess
                && !Command.toUpperCase(request.keys().getFirst()).startsWith("ACTIVE:")
                && (cluster.hasSequences || !request.isTransaction());
        String what = "the call of " + name + " at " + time.millis() + " ms";
        List<Outcome> outcomes = new ArrayList<>();
        Call call = new Call(request, time.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis), outcome -> {
            outcomes.add(outcome);
            ledger.require(outcomes.size() == 1, () -> what + " has ended twice");
            ledger.require(
                    !mustSucceed || isServed(outcome),
                    () -> what + " failed although a majority was reachable: " + outcome);
            Identity retry = outcome.retry();
            unknowns += retry != null && retry.kind() == Identity.Kind.SEQUENCED && earlier == null ? 1 : 0;
            then.accept(outcome);
        });
        time.after(
                timeoutMillis + TICK_MILLIS + 1,
                () -> ledger.require(!outcomes.isEmpty(), () -> what + " has not ended by its deadline"));
        transport.dispatcher.submit(earlier == null ? call : call.asRetryOf(earlier), time.nanos());
    }

    /// Returns whether the call was served. An error of the command itself does not count as a failure of the
    /// client.
    static boolean isServed(Outcome outcome) {
        return outcome.kind() == Outcome.Kind.ANSWERED
                || outcome.reply().errorCode().equals("WRONGTYPE")
                || outcome.reply().toString().endsWith(ModelStore.SCRIPT_ERROR);
    }

    /// Checks the number of operation ids in use. Only a write with an unknown outcome may use up an id.
    void checkIds() {
        int ids = transport.ids.size();
        ledger.require(
                ids <= USERS + RoutingSimulation.SESSIONS + unknowns,
                () -> name + " has used " + ids + " ids for its users and " + unknowns + " unknown writes");
    }
}
