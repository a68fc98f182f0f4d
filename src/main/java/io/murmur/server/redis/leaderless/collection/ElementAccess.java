package io.murmur.server.redis.leaderless.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Reads and changes the elements of a leaderless set, hash or sorted set on behalf of a command handler. Each method
/// that takes the command's key from argument 1 submits one operation and sends the reply.
///
/// @param type the type that the key must have if it exists
public record ElementAccess(DataDependencies dependencies, KeyType type) {

    /// Converts the elements of a collection to a reply.
    @FunctionalInterface
    public interface ElementsToReply {

        Reply reply(VisibleElements visibleElements);
    }

    /// Reads the collection at argument 1 and replies with the result of `toReply`. A missing key counts as an empty
    /// collection.
    public void read(Call call, ElementsToReply toReply) {
        Key key = key(call, 1);
        // A read quorum of 0 selects the namespace's default.
        call.submit(new ClientOperation.Get(key, 0), outcome -> {
            VisibleElements visibleElements = visibleElements(key, outcome);
            call.answer(visibleElements == null ? errorReply(outcome) : toReply.reply(visibleElements));
        });
    }

    Key key(Call call, int index) {
        return dependencies.arguments().key(call, index);
    }

    /// Returns the visible elements from the outcome of a read, or null if the read failed or the key has another
    /// type.
    @Nullable
    VisibleElements visibleElements(Key key, Outcome outcome) {
        if (!(outcome instanceof Outcome.Read(var object))) {
            return null;
        }
        KeyType actualType = dependencies.typeOf(key, object);
        boolean hasExpectedType = actualType == null || actualType == type;
        return hasExpectedType
                ? new VisibleElements(object, type, dependencies.expiryOptions().now())
                : null;
    }

    /// Returns the error reply for an outcome for which [#visibleElements] returned null.
    static Reply errorReply(Outcome outcome) {
        return outcome instanceof Outcome.Read ? FailureReplies.of(Failure.WRONG_TYPE) : FailureReplies.of(outcome);
    }

    /// Adds or overwrites elements of the collection at argument 1.
    ///
    /// @param entries the elements by name; must not be empty
    /// @param toReply converts the number of new elements to a reply
    public void put(Call call, SortedMap<Value, PutElements.Entry> entries, LongFunction<Reply> toReply) {
        submitMutation(call, new PutElements(type, new ArrayList<>(entries.values())), toReply);
    }

    /// Removes the elements that are named from argument 2 on, and replies with the number of them that existed.
    public void remove(Call call) {
        var distinctNames = new TreeSet<>(namesFrom(call.request(), 2));
        submitMutation(call, new RemoveElements(type, new ArrayList<>(distinctNames)), Reply::number);
    }

    /// Adds `amount` to the number in an element of the collection at argument 1.
    ///
    /// @param toReply converts the new value to a reply. See
    ///     [io.murmur.leaderless.value.type.collection.ElementSum#encodedNumber] for how the value is encoded.
    public void add(Call call, Value name, long amount, LongFunction<Reply> toReply) {
        submitMutation(call, new AddToElement(type, name, amount), toReply);
    }

    private void submitMutation(Call call, Mutation mutation, LongFunction<Reply> toReply) {
        call.submit(
                dependencies.newWrite(key(call, 1), mutation),
                outcome -> call.answer(
                        outcome instanceof Outcome.Written written
                                ? toReply.apply(written.number())
                                : FailureReplies.of(outcome)));
    }

    /// Returns the arguments from `index` on as element names.
    static List<Value> namesFrom(Request request, int index) {
        List<Value> names = new ArrayList<>(request.size() - index);
        for (int i = index; i < request.size(); i++) {
            names.add(Arguments.value(request, i));
        }
        return names;
    }
}
