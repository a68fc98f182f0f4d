package io.murmur.examples.mirror;

import io.murmur.client.MurmurClient;
import io.murmur.client.data.Change;
import io.murmur.client.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Turns changes into the commands of one transaction on the copy. Use each instance once.
///
/// Repeating the effects is not enough, because the copy expires keys and hash fields by its own clock. If the mirror
/// is behind, the copy drops a key before the effect that renews it, and that effect has no value. A hash in the copy
/// therefore records the [Deadlines] of each key. Once a deadline is near, the key's effects are skipped, and its
/// present value is fetched from the source. Such a key can be ahead of the others, so it is fetched after each of its
/// changes, until `SET` or `DEL` replaces it.
final class Batch {

    /// Covers the difference between the clocks, and the time until the transaction commits.
    private static final long MARGIN_MILLIS = 60_000;

    /// When a key expires in the copy, and the earliest expiry time that any of its fields has had.
    private record Deadlines(long key, long field) {
        static final long NEVER = Long.MAX_VALUE;
        static final Deadlines NONE = new Deadlines(NEVER, NEVER);
        static final Deadlines PASSED = new Deadlines(0, 0);

        static Deadlines of(Reply stored) {
            String[] numbers = stored.toString().split(" ", -1);
            return stored.isNull() ? NONE : new Deadlines(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
        }
    }

    private final MurmurClient source;
    private final MurmurClient copy;
    private final String deadlinesKey;
    private final long horizonMillis = System.currentTimeMillis() + MARGIN_MILLIS;
    private final List<Object[]> commands = new ArrayList<>();
    private final Map<String, Deadlines> stored = new HashMap<>();
    private final Map<String, Deadlines> changed = new HashMap<>();
    private final Set<String> keysToFetch = new LinkedHashSet<>();

    Batch(MurmurClient source, MurmurClient copy, String deadlinesKey) {
        this.source = source;
        this.copy = copy;
        this.deadlinesKey = deadlinesKey;
    }

    List<Object[]> commandsFor(List<Change> changes) {
        loadDeadlines(
                changes.stream().map(change -> text(change.key())).distinct().toList());
        changes.forEach(this::add);
        fetch();
        changed.forEach((key, deadlines) -> {
            if (!deadlines.equals(stored.get(key))) {
                commands.add(
                        deadlines.equals(Deadlines.NONE)
                                ? new Object[] {"HDEL", deadlinesKey, bytes(key)}
                                : new Object[] {"HSET", deadlinesKey, bytes(key), deadlines.key + " " + deadlines.field
                                });
            }
        });
        return commands;
    }

    private void loadDeadlines(List<String> keys) {
        List<Reply> found = copy.call(Stream.<Object>concat(
                                Stream.of("HMGET", deadlinesKey), keys.stream().map(Batch::bytes))
                        .toArray())
                .asList();
        for (int i = 0; i < keys.size(); i++) {
            stored.put(keys.get(i), Deadlines.of(found.get(i)));
        }
    }

    private void add(Change change) {
        List<byte[]> words = change.effect();
        String key = text(change.key());
        if (change.command().equals("MOVE") || (change.command().equals("COPY") && words.size() > 4)) {
            addAcrossDatabases(change, key, words);
            return;
        } else if (change.database() != 0
                || change.command().startsWith("KV.")
                || change.command().equals("ECHO")) {
            return;
        }
        Deadlines old = Objects.requireNonNull(changed.getOrDefault(key, stored.get(key)));
        boolean isAtRisk = Math.min(old.key, old.field) <= horizonMillis;
        switch (change.command()) {
            case "DEL" -> repeat(words, key, Deadlines.NONE);
            case "SET" ->
                repeat(
                        words,
                        key,
                        new Deadlines(words.size() > 4 ? number(words, 4) : Deadlines.NEVER, Deadlines.NEVER));
            case "RENAME", "COPY" -> {
                if (isAtRisk) {
                    fetchLater(text(words.get(2)));
                } else {
                    repeat(words, text(words.get(2)), old);
                }
                if (change.command().equals("RENAME")) {
                    delete(key);
                }
            }
            default -> {
                if (isAtRisk) {
                    fetchLater(key);
                } else {
                    repeat(words, key, deadlinesAfter(change.command(), words, old));
                }
            }
        }
    }

    /// The copy lacks the other databases, so a key that comes from one of them must be fetched.
    private void addAcrossDatabases(Change change, String key, List<byte[]> words) {
        boolean isMove = change.command().equals("MOVE");
        if (number(words, isMove ? 2 : 4) == 0) {
            fetchLater(isMove ? key : text(words.get(2)));
        } else if (isMove && change.database() == 0) {
            delete(key);
        }
    }

    private static Deadlines deadlinesAfter(String command, List<byte[]> words, Deadlines old) {
        return switch (command) {
            case "PEXPIREAT" -> new Deadlines(number(words, 2), old.field);
            case "PERSIST" -> new Deadlines(Deadlines.NEVER, old.field);
            case "HPEXPIREAT" -> new Deadlines(old.key, Math.min(old.field, number(words, 2)));
            default -> old;
        };
    }

    /// Repeats an effect, after which the copy has `key` as the source had it at that position.
    private void repeat(List<byte[]> words, String key, Deadlines deadlines) {
        commands.add(words.toArray());
        changed.put(key, deadlines);
        keysToFetch.remove(key);
    }

    private void delete(String key) {
        repeat(List.of(bytes("DEL"), bytes(key)), key, Deadlines.NONE);
    }

    private void fetchLater(String key) {
        changed.put(key, Deadlines.PASSED);
        keysToFetch.add(key);
    }

    /// The two reads need no transaction. A change between them is in the feed, and fetches the key again.
    private void fetch() {
        for (String key : keysToFetch) {
            byte[] payload = source.call("DUMP", bytes(key)).asBytes();
            long expiresAt = source.call("PEXPIRETIME", bytes(key)).asLong();
            commands.add(
                    payload == null || expiresAt == -2
                            ? new Object[] {"DEL", bytes(key)}
                            : new Object[] {"RESTORE", bytes(key), Math.max(0, expiresAt), payload, "REPLACE", "ABSTTL"
                            });
        }
    }

    private static long number(List<byte[]> words, int index) {
        return Long.parseLong(text(words.get(index)));
    }

    /// This character set keeps any bytes unchanged.
    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
