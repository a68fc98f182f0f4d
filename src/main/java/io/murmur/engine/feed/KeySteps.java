package io.murmur.engine.feed;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.keys.Contents;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/// The commands that describe what one command has done to one key. Mutable.
///
/// Steps of the same kind are joined, so `SADD k a` and `SADD k b` become `SADD k a b`.
final class KeySteps {

    /// The sizes at which a command is not extended any more.
    private static final int WORDS_MAX = 1_000;

    /// A longer `HSET` would insert its fields in another order when it is replayed.
    private static final int HSET_WORDS_MAX = 2 * HashedNames.UNSORTED_MEMBERS_MAX;

    static final int PIECE_BYTES = 4 << 20;

    private final Key key;
    private final List<List<Object>> commands = new ArrayList<>(1);
    private boolean isLastOpen;
    private long lastBytes;

    KeySteps(Key key) {
        this.key = key;
    }

    boolean isEmpty() {
        return commands.isEmpty();
    }

    /// Adds a command that begins with the key.
    void add(String name, Object... arguments) {
        List<Object> words = new ArrayList<>(2 + arguments.length);
        Collections.addAll(words, name, key.name());
        Collections.addAll(words, arguments);
        add(words);
    }

    void add(List<Object> words) {
        commands.add(words);
        isLastOpen = false;
    }

    /// Adds an element to the last command if that has the same name, and otherwise to a new one.
    void join(String name, byte[]... element) {
        if (!isLastOpen
                || !commands.getLast().getFirst().equals(name)
                || commands.getLast().size() > (name.equals("HSET") ? HSET_WORDS_MAX : WORDS_MAX)
                || lastBytes > PIECE_BYTES) {
            add(name);
            isLastOpen = true;
            lastBytes = 0;
        }
        for (byte[] word : element) {
            commands.getLast().add(word);
            lastBytes += word.length;
        }
    }

    void expire(long expiresAt) {
        if (expiresAt == Item.NEVER) {
            add("PERSIST");
        } else {
            add("PEXPIREAT", expiresAt);
        }
    }

    void expireField(byte[] field, long expiresAt) {
        if (expiresAt == Item.NEVER) {
            add("HPERSIST", "FIELDS", 1, field);
        } else {
            add("HPEXPIREAT", expiresAt, "FIELDS", 1, field);
        }
    }

    void putScore(byte[] member, double score) {
        join("ZADD", Value.of(new Reply.Real(score).text()).bytes(), member);
    }

    /// Adds the commands that give the key its whole value, whatever it held before.
    void replace(Workspace workspace, Item item) {
        if (item.content().isString()) {
            replaceString(workspace, item.expiresAt());
            return;
        }
        add("DEL");
        switch (Objects.requireNonNull(Contents.of(workspace, key, Integer.MAX_VALUE))) {
            case Content.Items(var items) -> items.forEach(element -> join("RPUSH", element.bytes()));
            case Content.Elements(var type, var entries) ->
                entries.forEach((name, value) -> putElement(type, name, value));
            case Content.ExpiringHash(var entries, var times) -> {
                entries.forEach((name, value) -> putElement(KeyType.HASH, name, value));
                times.forEach((name, expiresAt) -> expireField(name.bytes(), expiresAt));
            }
            case StreamContent stream -> add("RESTORE", 0, DumpWriter.writeExactly(stream));
            case Content.Text _, Content.Unsupported _ -> throw new InvariantViolation("a collection has no elements");
        }
        if (item.expires()) {
            expire(item.expiresAt());
        }
    }

    private void putElement(KeyType type, Value name, Value value) {
        if (type == KeyType.HASH) {
            join("HSET", name.bytes(), value.bytes());
        } else if (type == KeyType.SET) {
            join("SADD", name.bytes());
        } else {
            putScore(name.bytes(), ByteBuffer.wrap(value.bytes()).getDouble());
        }
    }

    private void replaceString(Workspace workspace, long expiresAt) {
        StoredString string = new StoredString(workspace, key, PIECE_BYTES);
        int length = string.length();
        byte[] first = string.read(0, Math.min(length, PIECE_BYTES));
        if (expiresAt == Item.NEVER) {
            add("SET", first);
        } else {
            add("SET", first, "PXAT", expiresAt);
        }
        for (int from = PIECE_BYTES; from < length; from += PIECE_BYTES) {
            workspace.checkChangeLimit(from);
            add("APPEND", string.read(from, Math.min(length, from + PIECE_BYTES)));
        }
    }

    void forEach(Consumer<Request> action) {
        commands.forEach(words -> action.accept(Request.ofWords(words)));
    }
}
