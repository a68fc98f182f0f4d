package io.murmur.client.data;

import io.murmur.client.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One entry of a change feed. Its arrays must not be modified.
public final class Change {

    private final Map<String, Reply> fields;

    /// @param fields the fields of the stream's entry
    public Change(Map<String, Reply> fields) {
        this.fields = Map.copyOf(fields);
    }

    private Reply field(String name) {
        return fields.getOrDefault(name, Reply.NULL);
    }

    public int database() {
        return Integer.parseInt(field("db").toString());
    }

    /// Returns the first key of the effect. It is empty if the effect has none.
    public byte[] key() {
        return Objects.requireNonNull(field("key").asBytes());
    }

    public String keyText() {
        return field("key").toString();
    }

    public Instant time() {
        return Instant.ofEpochMilli(Long.parseLong(field("time").toString()));
    }

    /// Returns `write`, `expired`, `evicted` or `flushed`.
    public String cause() {
        return field("cause").toString();
    }

    /// Returns the name of the effect's command, in capitals.
    public String command() {
        return field("effect").toString();
    }

    /// Returns a Redis command that repeats the change in its [#database].
    public List<byte[]> effect() {
        List<byte[]> words = new ArrayList<>();
        for (Reply word = field("effect"); !word.isNull(); word = field(Integer.toString(words.size()))) {
            words.add(Objects.requireNonNull(word.asBytes()));
        }
        return words;
    }

    /// Returns the value of an expired string, or null.
    public byte @Nullable [] lastValue() {
        return field("value").asBytes();
    }

    /// Returns a text that all changes of a script or transaction share, or null for a single change.
    public @Nullable String transaction() {
        return field("tx").asText();
    }

    @Override
    public String toString() {
        return cause() + " "
                + effect().stream()
                        .map(word -> new String(word, StandardCharsets.UTF_8))
                        .collect(Collectors.joining(" "));
    }
}
