package io.murmur.server.redis.leaderless.data;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The dependencies that the handlers for leaderless (`active` and `passive`) keys share. This record also has their
/// common helpers, which create write operations and interpret the [StoredObject] that a read returns.
///
/// @param namespaces provides the settings of each namespace, including how concurrent values are resolved
/// @param operationIds creates operation ids for clients that send none
/// @param arguments converts arguments to keys
/// @param expiryOptions parses expiry times and provides the current time
public record DataDependencies(
        NamespaceSource namespaces, OperationIds operationIds, Arguments arguments, ExpiryOptions expiryOptions) {

    /// Creates a write operation without a causal context. It supersedes all writes that were acknowledged before.
    /// The operation has a new id, and is marked as its only attempt.
    public ClientOperation.Put newWrite(Key key, Mutation mutation) {
        return newWrite(key, mutation, null);
    }

    /// Creates a write operation that has a new id and is marked as its only attempt.
    ///
    /// @param past the events that the write supersedes; null for all writes that were acknowledged before
    public ClientOperation.Put newWrite(Key key, Mutation mutation, @Nullable CausalPast past) {
        // The write quorum 0 selects the namespace's default.
        return new ClientOperation.Put(key, mutation, past, operationIds.next(), AttemptCount.ONLY, 0);
    }

    /// Writes the key at argument 1, and replies.
    void write(Call call, Mutation mutation, Function<Outcome.Written, Reply> toReply) {
        call.submit(
                newWrite(arguments.key(call, 1), mutation),
                outcome -> call.answer(
                        outcome instanceof Outcome.Written written
                                ? toReply.apply(written)
                                : FailureReplies.of(outcome)));
    }

    /// Returns the arguments from `index` on as keys.
    List<Key> keysFrom(Call call, int index) {
        return IntStream.range(index, call.request().size())
                .mapToObj(i -> arguments.key(call, i))
                .toList();
    }

    /// Reads a key and passes on its object, or replies with an error.
    static void read(Call call, Key key, Consumer<StoredObject> onRead) {
        call.submit(new ClientOperation.Get(key, 0), outcome -> {
            if (outcome instanceof Outcome.Read(var object)) {
                onRead.accept(object);
            } else {
                call.answer(FailureReplies.of(outcome));
            }
        });
    }

    /// Reads the key at argument 1, and passes on its value, which is null if the key does not exist. Replies with an
    /// error instead if the read fails, or if the key holds a collection.
    void readValue(Call call, BiConsumer<@Nullable Value, StoredObject> onValue) {
        Key key = arguments.key(call, 1);
        read(call, key, object -> {
            if (isCollection(key, object)) {
                call.answer(FailureReplies.of(Failure.WRONG_TYPE));
            } else {
                onValue.accept(visibleValue(key, object), object);
            }
        });
    }

    /// Returns the value that `GET` returns, or null if there is none. If the key has concurrent values, this is the
    /// first of [#visibleSiblings]. The key must not hold a collection.
    public @Nullable Value visibleValue(Key key, StoredObject object) {
        List<Sibling> visibleSiblings = visibleSiblings(key, object);
        return visibleSiblings.isEmpty() ? null : visibleSiblings.getFirst().value();
    }

    /// Returns the expiry time of a key in milliseconds since 1970 ([StoredObject#expiryTimeAt]).
    ///
    /// Returns [Expiry#NEVER] if the key does not expire, and [Lifetime#PLAIN] if the key does not exist.
    public long expiryOf(Key key, StoredObject object) {
        return Math.max(Lifetime.PLAIN, object.expiryTimeAt(namespaces.of(key).conflict(), expiryOptions.now()));
    }

    /// Returns the value and the expiry time of a key, or null if it does not exist.
    public @Nullable KeyContent contentOf(Key key, StoredObject object) {
        return KeyContent.of(object, namespaces.of(key).conflict(), expiryOptions.now());
    }

    /// Returns the type of the key as clients see it, or null if the key does not exist.
    public @Nullable KeyType typeOf(Key key, StoredObject object) {
        return object.typeAt(namespaces.of(key).conflict(), expiryOptions.now());
    }

    /// Returns whether the key holds a collection.
    boolean isCollection(Key key, StoredObject object) {
        // Only a key that has an element can be a collection. This check is cheaper than `typeOf`.
        for (Sibling sibling : object.siblings()) {
            Element element = sibling.element();
            if (element != null && sibling.isValue()) {
                KeyType type = typeOf(key, object);
                return type != null && type != KeyType.STRING;
            }
        }
        return false;
    }

    /// Returns the concurrent values of a key that clients see. The greatest value comes first, and is the one that
    /// `GET` returns. The key must not hold a collection.
    public List<Sibling> visibleSiblings(Key key, StoredObject object) {
        return object.visible(namespaces.of(key).conflict(), expiryOptions.now());
    }

    /// Appends the namespace of a key to an error message. Use this for an error that the same command would not get
    /// in every namespace.
    ///
    /// @param keyIndex the index of the key in `request`
    public Reply withNamespace(Reply error, Request request, int keyIndex) {
        return error instanceof Reply.Failure(var code, var message)
                ? new Reply.Failure(
                        code,
                        message + " "
                                + namespaces
                                        .of(Key.inDatabase(0, request.bytesAt(keyIndex)))
                                        .errorSuffix())
                : error;
    }

    /// Returns whether readers of the key see elements that are not in `object`.
    public boolean showsRows(Key key, StoredObject object) {
        return object.hasRows() && isCollection(key, object) && typeOf(key, object) != KeyType.LIST;
    }
}
