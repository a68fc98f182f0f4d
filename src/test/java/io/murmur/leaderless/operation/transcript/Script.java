package io.murmur.leaderless.operation.transcript;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Executes the commands of a transcript:
///
/// - `cluster a b c w 2 r 2` starts these nodes. The nodes `d` to `f` own nothing. With `in turn` appended, writes
///   whose replies depend on their order go to the first replica. Otherwise each write is executed on the client's
///   node.
/// - `a set k v`, `a del k`, `a get k`, `a add k 5`, `a sadd k x y`, `a srem k x`, `a hset k f v` and `a hdel k f`
///   send a client request to node a. `a expire k 500` makes k expire 500 milliseconds after the start. An appended
///   `knowing {a:1}` gives the context of a write, `as x` names the operation, and `again` marks it as a possible
///   retry.
/// - `deliver a b`, `drop a b` and `repeat a b` deliver, drop or duplicate the oldest message from a to b.
/// - `sync a` completes the pending disk write of a. `settle` delivers and syncs everything, and prints only the
///   replies to clients.
/// - `crash a losing` and `crash a keeping` cut the power before or after the pending disk write. `start a` and
///   `start a clean` start the node.
/// - `wait 200` advances time by 200 milliseconds. `epoch a 2` gives a a newer partition map. `row a k` prints the
///   row on the disk of a.
///
/// Lines that begin with `<` record what happened. All other lines are comments.
final class Script {

    private final TreeMap<String, OperationId> operations = new TreeMap<>();
    private @Nullable TranscriptCluster stage;
    private long tickets;

    /// Runs the transcript and returns it with the actual results after each command.
    static String played(List<String> transcript) {
        Script script = new Script();
        StringBuilder text = new StringBuilder();
        for (String line : transcript) {
            if (!line.startsWith("<")) {
                text.append(line).append('\n');
            }
            if (line.startsWith("> ")) {
                script.play(line.substring(2))
                        .forEach(said -> text.append("< ").append(said).append('\n'));
            }
        }
        return text.toString();
    }

    private List<String> play(String command) {
        List<String> words = Arrays.asList(command.split(" (?![^{]*\\})"));
        if (words.getFirst().equals("cluster")) {
            stage = cluster(words);
            return stage.said();
        }
        TranscriptCluster current = stage();
        switch (words.getFirst()) {
            case "deliver" -> current.deliver(node(words.get(1)), node(words.get(2)));
            case "drop" -> current.drop(node(words.get(1)), node(words.get(2)));
            case "repeat" -> current.repeat(node(words.get(1)), node(words.get(2)));
            case "sync" -> current.node(node(words.get(1))).sync();
            case "settle" -> {
                current.settle();
                return current.said().stream()
                        .filter(said -> said.contains(" answers "))
                        .toList();
            }
            case "crash" -> current.node(node(words.get(1))).crash(words.get(2).equals("keeping"));
            case "start" -> current.node(node(words.get(1))).start(words.contains("clean"));
            case "wait" -> current.waitMillis(Long.parseLong(words.get(1)));
            case "epoch" -> current.node(node(words.get(1))).setEpoch(Long.parseLong(words.get(2)));
            case "row" ->
                current.say(
                        TranscriptText.object(current.node(node(words.get(1))).row(Key.of(words.get(2)))));
            default -> current.living(node(words.getFirst())).submit(++tickets, operation(words));
        }
        return current.said();
    }

    private TranscriptCluster stage() {
        if (stage == null) {
            throw new IllegalArgumentException("a transcript begins with a cluster");
        }
        return stage;
    }

    private static NodeId node(String letter) {
        return new NodeId(Long.parseLong(letter, 16));
    }

    private static TranscriptCluster cluster(List<String> words) {
        int levels = words.indexOf("w");
        List<NodeId> ids = words.subList(1, levels).stream().map(Script::node).toList();
        int writeQuorum = Integer.parseInt(words.get(levels + 1));
        int readQuorum = Integer.parseInt(words.get(levels + 3));
        return new TranscriptCluster(ids, writeQuorum, readQuorum, words.contains("turn"));
    }

    private ClientOperation operation(List<String> words) {
        Key key = Key.of(words.get(2));
        return switch (words.get(1)) {
            case "get" -> new ClientOperation.Get(key, 0);
            case "set" -> put(key, Mutation.set(Value.of(words.get(3))), words);
            case "del" -> put(key, new Mutation.Delete(), words);
            case "add" -> put(key, new CounterAdd(Long.parseLong(words.get(3))), words);
            case "sadd" -> put(key, members(words.subList(3, words.size())), words);
            case "srem" -> put(key, new RemoveElements(KeyType.SET, names(words)), words);
            case "hset" -> put(key, field(words.get(3), words.get(4)), words);
            case "hdel" -> put(key, new RemoveElements(KeyType.HASH, names(words)), words);
            case "expire" ->
                put(key, new Mutation.Expire(TranscriptCluster.WALL + Long.parseLong(words.get(3))), words);
            default -> throw new IllegalArgumentException("no such command: " + String.join(" ", words));
        };
    }

    private static List<Value> names(List<String> words) {
        return words.subList(3, words.size()).stream().map(Value::of).toList();
    }

    private static Mutation members(List<String> names) {
        return new PutElements(
                KeyType.SET,
                names.stream()
                        .map(name -> new PutElements.Entry(Value.of(name), null))
                        .toList());
    }

    private static Mutation field(String name, String value) {
        return new PutElements(KeyType.HASH, List.of(new PutElements.Entry(Value.of(name), Value.of(value))));
    }

    private ClientOperation put(Key key, Mutation mutation, List<String> words) {
        int knowing = words.indexOf("knowing");
        int as = words.indexOf("as");
        String name = as < 0 ? "operation " + tickets : words.get(as + 1);
        OperationId operation = operations.computeIfAbsent(name, _ -> new OperationId(9, operations.size() + 1));
        VersionVector context = knowing < 0 ? null : context(words.get(knowing + 1));
        return new ClientOperation.Put(
                key, mutation, context == null ? null : CausalPast.of(context), operation, tries(mutation, words), 0);
    }

    private static AttemptCount tries(Mutation mutation, List<String> words) {
        if (!mutation.replacesKey()) {
            return AttemptCount.ONLY;
        }
        return words.contains("again") ? AttemptCount.AGAIN : AttemptCount.FIRST;
    }

    private static VersionVector context(String text) {
        VersionVector context = VersionVector.EMPTY;
        List<String> dots =
                new ArrayList<>(List.of(text.substring(1, text.length() - 1).split(" ")));
        dots.removeIf(String::isEmpty);
        for (String dot : dots) {
            String[] parts = dot.split(":", 2);
            context = context.with(new Dot(new ActorId(node(parts[0]), 1), Long.parseLong(parts[1])));
        }
        return context;
    }
}
