package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Executes commands according to the retry rules in `src/docs/concepts/consistency.md`. It stores no values. Any
/// command may fail, as if its key held another type at that moment.
final class ModelStore {

    static final String SCRIPT_ERROR = " script: 0, on @user_script:1.";

    private record Row(long number, String tag, Reply reply) {}

    private final Timeline time;
    private final Ledger ledger;
    private final Map<String, Row> rows = new HashMap<>();
    private long executions;

    ModelStore(Timeline time, Ledger ledger) {
        this.time = time;
        this.ledger = ledger;
    }

    /// Executes one command, a transaction of one command, or a batch of a pipeline.
    ///
    /// @param isWatching whether the command's connection was watching keys
    /// @param sentOrder a number that shows which of two attempts the client sent first
    Reply execute(List<List<String>> commands, boolean isWatching, long sentOrder) {
        List<String> last = commands.getLast();
        boolean isOnce = last.getFirst().equals("KV.ONCE");
        boolean isSequenced = isOnce && last.get(2).equals("SEQ");
        List<String> inner = last.subList(isSequenced ? 4 : isOnce ? 2 : 0, last.size());
        List<String> command = commands.size() > 1 ? commands.get(1) : inner;
        String key = keyOf(command);
        boolean isBatch = commands.size() > 3;
        // The tag of a batch stands for all its commands, like the hash that a real node stores.
        String tag = isBatch ? "batch " + commands.subList(1, commands.size() - 1) : tagOf(command);
        Supplier<Reply> run = isBatch
                ? () -> batch(commands.subList(1, commands.size() - 1))
                : () -> commands.size() > 1
                        ? transaction(inner.getFirst(), tag, isWatching)
                        : run(inner.getFirst(), tag);
        if (isOnce && key.startsWith("active:")) {
            return Reply.error("NOTSUPPORTED KV.ONCE needs raft or paxos");
        } else if (isOnce) {
            return once(groupOf(key) + " " + last.get(1), isSequenced ? Long.parseLong(last.get(3)) : 0, tag, run);
        } else if (inner.contains("ID")) {
            return leaderless(inner.get(inner.indexOf("ID") + 1), inner.contains("FIRST"), sentOrder, tag, run);
        }
        return run.get();
    }

    private static String keyOf(List<String> command) {
        return command.get(command.getFirst().equals("EVAL") ? 3 : 1);
    }

    private static String tagOf(List<String> command) {
        return command.stream().filter(word -> word.startsWith("#")).findFirst().orElseThrow();
    }

    /// Executes all commands or none. The refusal stands for a batch that exceeds a limit as a whole.
    private Reply batch(List<List<String>> commands) {
        String key = keyOf(commands.getFirst());
        ledger.require(
                !key.startsWith("active:")
                        && !key.startsWith("paxos:")
                        && commands.stream()
                                .allMatch(command -> groupOf(keyOf(command)).equals(groupOf(key))),
                () -> commands + " cannot be in one transaction");
        if (time.chance(10)) {
            ledger.reached("refused batch");
            return Reply.error("OOM not executed");
        }
        return Reply.list(commands.stream()
                .map(command -> run(command.getFirst(), tagOf(command)))
                .toList());
    }

    private static String groupOf(String key) {
        return key.startsWith("paxos:") ? key : key.startsWith("spread:") ? "g" + TopologyReplies.partitionOf(key) : "";
    }

    /// Executes a command that has an operation id.
    ///
    /// @param number the `SEQ` number, or 0 without `SEQ`. Without `SEQ`, an error that changed nothing is not
    ///     remembered.
    private Reply once(String id, long number, String tag, Supplier<Reply> run) {
        Row row = rows.get(id);
        if (row != null && row.number() > number) {
            ledger.reached("superseded");
            return Reply.error("SUPERSEDED not executed");
        } else if (row != null && row.number() == number) {
            ledger.reached(number == 0 ? "repeated without SEQ" : "repeated with SEQ");
            ledger.reached(tag.startsWith("batch") ? "repeated batch" : "repeated command");
            return row.tag().equals(tag) ? row.reply() : Reply.error("ERR the operation id belongs to another command");
        }
        Reply reply = run.get();
        if (number > 0 || !reply.errorCode().equals("WRONGTYPE")) {
            rows.put(id, new Row(number, tag, reply));
        }
        return reply;
    }

    /// Executes a leaderless write. With `FIRST`, the node does not check for attempts that were sent earlier. The
    /// attempt is merged with later attempts.
    private Reply leaderless(String id, boolean isFirst, long sentOrder, String tag, Supplier<Reply> run) {
        Row row = rows.get(id);
        if (row != null && (!isFirst || sentOrder < row.number())) {
            ledger.reached("repeated leaderless");
            return row.reply();
        }
        Reply reply = run.get();
        if (reply.type() != Reply.Type.ERROR) {
            rows.put(id, new Row(sentOrder, tag, reply));
        }
        return reply;
    }

    private Reply transaction(String end, String tag, boolean isWatching) {
        if (end.equals("DISCARD")) {
            ledger.reached("discarded");
            return Reply.NULL;
        }
        ledger.require(isWatching || !tag.endsWith("watched"), () -> tag + " ran without its watches");
        return isWatching && time.chance(20)
                ? Reply.NULL
                : effect(tag, Reply.list(List.of(Reply.integer(++executions))));
    }

    private Reply run(String name, String tag) {
        if (name.equals("HGET")) {
            return Reply.string(tag);
        } else if (name.equals("LLEN")) {
            return Reply.integer(ledger.effectCount());
        } else if (time.chance(5)) {
            return Reply.error("WRONGTYPE the key holds something else");
        } else if (name.equals("EVAL") && time.chance(30)) {
            return effect(tag, Reply.error(time.oneOf(List.of("ERR", "NOPERM", "TRYAGAIN")) + SCRIPT_ERROR));
        }
        return effect(tag, name.endsWith("SET") ? Reply.string("OK") : Reply.integer(++executions));
    }

    private Reply effect(String tag, Reply reply) {
        ledger.tookEffect(tag, reply);
        return reply;
    }
}
