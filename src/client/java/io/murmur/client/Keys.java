package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.internal.routing.Topology;
import io.murmur.client.internal.typed.Words;
import io.murmur.client.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads and writes typed values under keys that share a prefix. Thread-safe.
///
/// @param <T> the type of the values
public final class Keys<T> {
    private final Caller caller;
    private final String prefix;
    private final Codec<T> codec;
    private final @Nullable BinaryOperator<T> merge;
    private volatile boolean isNamespaceChecked;

    Keys(Caller caller, String prefix, Codec<T> codec, @Nullable BinaryOperator<T> merge) {
        this.caller = caller;
        this.prefix = prefix;
        this.codec = codec;
        this.merge = merge;
        if (caller.loop().topology() != null) {
            checkNamespaceOnce();
        }
    }

    /// Reports a missing merge function. If the client had not connected yet, the first call does this.
    private void checkNamespaceOnce() {
        if (!isNamespaceChecked) {
            hasSiblings(prefix);
            isNamespaceChecked = true;
        }
    }

    /// Returns whether the key's namespace keeps concurrent values, and throws if there is then no merge function.
    /// This is checked again on reads and updates, because the settings of a namespace can change.
    private boolean hasSiblings(String key) {
        Topology.Namespace namespace =
                caller.awaitTopology(caller.deadline()).namespaceOf(key.getBytes(StandardCharsets.UTF_8));
        boolean hasSiblings = namespace.isLeaderless() && namespace.keepsSiblings();
        if (hasSiblings && merge == null) {
            throw new IllegalArgumentException("keys in the " + namespace.protocol() + " namespace " + namespace.name()
                    + " can have concurrent values, so keys() needs a function that merges two of them");
        }
        return hasSiblings;
    }

    /// Returns the value, or null if it does not exist. Concurrent values are merged.
    public @Nullable T get(String id) {
        if (hasSiblings(keyOf(id))) {
            return mergeValues(call("KV.GET", keyOf(id)));
        }
        byte[] bytes = call("GET", keyOf(id)).asBytes();
        return bytes == null ? null : codec.decode(bytes);
    }

    /// Replaces the value unconditionally. Use [#update] if the new value depends on the old one.
    public void put(String id, T value) {
        call("SET", keyOf(id), codec.encode(value));
    }

    /// Replaces the value unconditionally with one that expires after the given time.
    public void put(String id, T value, Duration timeToLive) {
        call("SET", keyOf(id), codec.encode(value), "PX", Words.millis(timeToLive));
    }

    /// Stores the value only if none exists, and returns whether it was stored. Requires a `raft` or `paxos`
    /// namespace.
    public boolean putIfAbsent(String id, T value) {
        return !call("SET", keyOf(id), codec.encode(value), "NX").isNull();
    }

    /// Stores a value that expires after the given time, only if none exists. Returns whether it was stored. Requires
    /// a `raft` or `paxos` namespace.
    public boolean putIfAbsent(String id, T value, Duration timeToLive) {
        return !call("SET", keyOf(id), codec.encode(value), "NX", "PX", Words.millis(timeToLive))
                .isNull();
    }

    /// Deletes the value.
    public void delete(String id) {
        call("KV.DEL", keyOf(id));
    }

    /// Reads the value, changes it and writes it back, without overwriting a concurrent change. Returns the new
    /// value.
    ///
    /// In `raft` and `paxos` namespaces, `change` runs again if the key has changed in the meantime. In leaderless
    /// namespaces, both values are kept, and the next read merges them. The key loses its expiry time.
    ///
    /// @param change receives null if the value does not exist, and returns null to delete the value
    public @Nullable T update(String id, Function<@Nullable T, @Nullable T> change) {
        return updateWithOptions(id, List.of(), change);
    }

    /// Changes the value like [#update(String, Function)]. The new value expires after the given time.
    public @Nullable T update(String id, Duration timeToLive, Function<@Nullable T, @Nullable T> change) {
        return updateWithOptions(id, List.of("PX", Words.millis(timeToLive)), change);
    }

    private @Nullable T updateWithOptions(String id, List<Object> options, Function<@Nullable T, @Nullable T> change) {
        String key = keyOf(id);
        // Called for its check: it throws if a merge function is missing.
        hasSiblings(key);
        long deadlineNanos = caller.deadline();
        for (int round = 0; ; round++) {
            // A stale read would only lead to a conflict.
            Reply readReply = caller.call(caller.requestAvoidingStaleness(Command.of("KV.GET", key)));
            // The context identifies the version that was read. The write replaces only that version.
            byte[] context = Objects.requireNonNull(readReply.get("context").asBytes());
            T newValue = change.apply(mergeValues(readReply));
            Request write = Request.of(
                    newValue == null
                            ? Command.of("KV.DEL", key, "CONTEXT", context)
                            : Command.of(Words.of("KV.SET", key, codec.encode(newValue), options, "CONTEXT", context)));
            Outcome outcome = caller.await(write, deadlineNanos);
            boolean isConflict = outcome.kind() == Outcome.Kind.NOT_EXECUTED
                    && outcome.reply().errorCode().equals("CONFLICT");
            if (!isConflict || !caller.backOffBeforeWrite(round, deadlineNanos)) {
                // Throws unless the write has succeeded.
                caller.replyOrThrow(write, outcome);
                return newValue;
            }
        }
    }

    private @Nullable T mergeValues(Reply readReply) {
        return readReply.get("values").asList().stream()
                .map(value -> codec.decode(Objects.requireNonNull(value.asBytes())))
                .reduce(this::mergeValues)
                .orElse(null);
    }

    private T mergeValues(T left, T right) {
        Objects.requireNonNull(merge, "the key has concurrent values, but no merge function");
        return Objects.requireNonNull(merge.apply(left, right), "the merge function has returned null");
    }

    private String keyOf(String id) {
        return prefix + Objects.requireNonNull(id, "the id of a value must not be null");
    }

    private Reply call(Object... words) {
        checkNamespaceOnce();
        return caller.call(Command.of(words), caller.timeoutNanos());
    }
}
