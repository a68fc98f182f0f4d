package io.murmur.server.redis.data;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.encoding.KeyType;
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
import io.murmur.server.redis.command.Call;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What all commands on keys share.
///
/// @param namespaces rules of each namespace, among them how conflicts are shown
/// @param ids creates operation ids for clients that send none
/// @param arguments converts keys
/// @param expiryOptions parses expiry times, and tells the time
public record DataSupplies(
        NamespaceSource namespaces, OperationIds ids, Arguments arguments, ExpiryOptions expiryOptions) {

    /// A write without a causal context, which is sent once.
    public ClientOperation put(Key key, Mutation mutation) {
        return put(key, mutation, null);
    }

    /// A write that is sent once.
    ///
    /// @param past the events that it supersedes; null for all that were acknowledged before
    public ClientOperation put(Key key, Mutation mutation, @Nullable CausalPast past) {
        return new ClientOperation.Put(key, mutation, past, ids.next(), AttemptCount.ONLY, 0);
    }

    /// Converts a value to a reply.
    @FunctionalInterface
    public interface OfValue {

        /// Makes the reply.
        ///
        /// @param value null if the key has none
        Reply reply(@Nullable Value value);
    }

    /// Reads the key at argument 1 and replies with its value. The key must not hold a collection.
    public void readValue(Call call, OfValue answer) {
        Key key = arguments.key(call, 1);
        call.submit(new ClientOperation.Get(key, 0), outcome -> {
            if (!(outcome instanceof Outcome.Read(var object))) {
                call.answer(FailureReplies.of(outcome));
            } else if (isCollection(key, object)) {
                call.answer(FailureReplies.of(Failure.WRONG_TYPE));
            } else {
                call.answer(answer.reply(shown(key, object)));
            }
        });
    }

    /// The value that `GET` returns: the greatest of concurrent values; null if there is none. The key must not hold a
    /// collection.
    public @Nullable Value shown(Key key, StoredObject object) {
        List<Sibling> siblings = object.siblings();
        if (siblings.size() == 1 && isPlain(siblings.getFirst())) {
            return siblings.getFirst().value();
        }
        List<Sibling> visible = visible(key, object);
        return visible.isEmpty() ? null : visible.getFirst().value();
    }

    private static boolean isPlain(Sibling sibling) {
        return sibling.expiry() == null && sibling.part() == null;
    }

    /// When the key expires in wall milliseconds: the expiry of the value that `GET` returns, or of the last element
    /// of a collection. [Expiry#NEVER] if it does not expire, [Lifetime#PLAIN] if the key does not exist.
    public long endOf(Key key, StoredObject object) {
        if (!isCollection(key, object)) {
            List<Sibling> visible = visible(key, object);
            return visible.isEmpty() ? Lifetime.PLAIN : object.endOf(visible.getFirst());
        }
        KeyType type = typeOf(key, object);
        long end = Lifetime.PLAIN;
        for (Sibling sibling : object.siblings()) {
            Element element = sibling.element();
            if (element != null && element.type() == type && !element.isRemoval()) {
                end = Math.max(end, object.endOf(sibling));
            }
        }
        return end;
    }

    /// The type of the key as clients see it; null if the key does not exist.
    public @Nullable KeyType typeOf(Key key, StoredObject object) {
        return object.typeAt(namespaces.of(key).conflict(), expiryOptions.now());
    }

    /// Whether the key holds a collection.
    boolean isCollection(Key key, StoredObject object) {
        for (Sibling sibling : object.siblings()) {
            Element element = sibling.element();
            if (element != null && !element.isRemoval()) {
                KeyType type = typeOf(key, object);
                return type != null && type != KeyType.STRING;
            }
        }
        return false;
    }

    /// The concurrent values of a key, the one that `GET` returns first. The key must not hold a collection.
    public List<Sibling> visible(Key key, StoredObject object) {
        return object.visible(namespaces.of(key).conflict(), expiryOptions.now());
    }

    /// Adds the namespace of a key to an error that it would not get in every namespace.
    ///
    /// @param at the place of the key in `request`
    public Reply withNamespace(Reply error, Request request, int at) {
        return error instanceof Reply.Failure(var code, var sentence)
                ? new Reply.Failure(
                        code,
                        sentence + " "
                                + namespaces.of(Key.in(0, request.at(at))).sentenceForErrors())
                : error;
    }
}
