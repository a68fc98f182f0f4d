package io.murmur.sim.spec;

import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One key on a single server, whose commands the engine executes. Immutable.
record OneRedis(SortedMap<Key, Item> rows) {
    private static final OneRedis EMPTY = new OneRedis(Collections.emptySortedMap());

    /// The names that elements may have. A HyperLogLog is read by testing each of them.
    static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");

    private static final String KEY = "k";
    private static final String HYPERLOGLOG_HEADER = "HYLL";
    private static final ThreadLocal<Engine> ENGINE = ThreadLocal.withInitial(() -> new Engine(1 << 20));

    /// @param replies the reply of each command, in the form of [#textOf]
    record Result(OneRedis after, List<String> replies) {}

    /// Returns a server whose key has this row.
    static OneRedis holding(Item item) {
        return new OneRedis(new TreeMap<>(Map.of(Key.of(KEY), item)));
    }

    /// Returns a server whose key looks like `view`.
    static OneRedis showing(View view) {
        List<String> lines = new ArrayList<>();
        view.entries()
                .forEach((name, value) -> lines.add(
                        switch (view.type()) {
                            case "string" -> "SET k " + value;
                            case "list" -> "RPUSH k " + value;
                            case "set" -> "SADD k " + name;
                            case "hash" -> "HSET k " + name + " " + value;
                            case "zset" -> "ZADD k " + value + " " + name;
                            default -> "PFADD k " + name;
                        }));
        view.fieldsExpireAt().forEach((name, at) -> lines.add("HPEXPIREAT k " + at + " FIELDS 1 " + name));
        if (view.expiresAt() != View.NEVER) {
            lines.add("PEXPIREAT k " + view.expiresAt());
        }
        return EMPTY.execute(lines.stream().map(OneRedis::requestOf).toList(), 0, new ArrayList<>());
    }

    Result run(List<Command> commands, long millis) {
        List<Reply> replies = new ArrayList<>();
        OneRedis after =
                execute(commands.stream().map(command -> command.toRequest(KEY)).toList(), millis, replies);
        return new Result(after, replies.stream().map(OneRedis::textOf).toList());
    }

    View viewAt(long millis) {
        List<Reply> replies = new ArrayList<>();
        OneRedis _ = execute(readsOf(KEY), millis, replies);
        return viewOf(replies);
    }

    private OneRedis execute(List<Request> requests, long millis, List<Reply> replies) {
        var workspace = new Workspace(key -> rows.get(key), millis);
        requests.forEach(request -> replies.add(ENGINE.get().run(request, workspace, Client.forDatabase(0))));
        SortedMap<Key, Item> changed = new TreeMap<>(rows);
        workspace.changes().forEach((key, item) -> changed.compute(key, (_, _) -> item));
        return new OneRedis(changed);
    }

    /// Returns the commands from whose replies [#viewOf] builds a view. Those for other types fail.
    static List<Request> readsOf(String key) {
        return Stream.of(
                        "TYPE %k",
                        "PEXPIRETIME %k",
                        "GET %k",
                        "LRANGE %k 0 -1",
                        "SMEMBERS %k",
                        "HGETALL %k",
                        "ZRANGE %k 0 -1 WITHSCORES",
                        "HPEXPIRETIME %k FIELDS " + NAMES.size() + " " + String.join(" ", NAMES))
                .map(line -> requestOf(line.replace("%k", key)))
                .toList();
    }

    static View viewOf(List<Reply> replies) {
        String type = textOf(replies.getFirst());
        SortedMap<String, String> entries = new TreeMap<>();
        SortedMap<String, Long> fieldsExpireAt = new TreeMap<>();
        switch (type) {
            case "string" -> {
                HyperLogLog sketch = RedisForm.read(((Reply.Bulk) replies.get(2)).bytes());
                type = sketch == null ? type : View.HYPERLOGLOG;
                entries.putAll(sketch == null ? Map.of("", textOf(replies.get(2))) : namesIn(sketch));
            }
            case "list" -> entries.put("", textOf(replies.get(3)));
            case "set" -> wordsOf(replies.get(4)).forEach(name -> entries.put(name, ""));
            case "hash" -> {
                putPairs(wordsOf(replies.get(5)), entries);
                List<String> times = wordsOf(replies.get(7));
                NAMES.forEach(name -> fieldsExpireAt.put(name, Long.valueOf(times.get(NAMES.indexOf(name)))));
                fieldsExpireAt.values().removeIf(time -> time < 0);
            }
            case "zset" -> putPairs(wordsOf(replies.get(6)), entries);
            default -> {}
        }
        long expiresAt = ((Reply.Int) replies.get(1)).value();
        return new View(type, entries, expiresAt < 0 ? View.NEVER : expiresAt, fieldsExpireAt);
    }

    private static Map<String, String> namesIn(HyperLogLog sketch) {
        return NAMES.stream()
                .filter(name -> sketch.includes(HyperLogLog.ofElements(List.of(name.getBytes(StandardCharsets.UTF_8)))))
                .collect(Collectors.toMap(name -> name, _ -> ""));
    }

    private static void putPairs(List<String> words, Map<String, String> entries) {
        for (int i = 0; i < words.size(); i += 2) {
            entries.put(words.get(i), words.get(i + 1));
        }
    }

    private static List<String> wordsOf(Reply reply) {
        String text = textOf(reply);
        return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
    }

    /// Returns a reply without the details in which leaderless keys may differ from Redis: the words of an error, and
    /// the encoding of a HyperLogLog.
    static String textOf(Reply reply) {
        return switch (reply) {
            case Reply.Int(var number) -> Long.toString(number);
            case Reply.Real real -> real.text();
            case Reply.Simple(var text) -> text;
            case Reply.Failure failure -> "-" + failure.code();
            case Reply.Null _, Reply.NullArray _ -> "nil";
            case Reply.Array(var elements) -> textOf(elements);
            case Reply.Set(var elements) -> textOf(elements);
            case Reply.Map(var elements) -> textOf(elements);
            case Reply.Bulk _, Reply.Bool _, Reply.Verbatim _ ->
                reply.toString().startsWith(HYPERLOGLOG_HEADER) ? HYPERLOGLOG_HEADER : reply.toString();
        };
    }

    private static String textOf(List<Reply> elements) {
        return elements.stream().map(OneRedis::textOf).collect(Collectors.joining(" "));
    }

    static boolean isError(String reply) {
        return reply.equals("-ERR") || reply.equals("-WRONGTYPE");
    }

    private static Request requestOf(String line) {
        return Request.of(line.split(" ", -1));
    }
}
