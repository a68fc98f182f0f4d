package io.murmur.server.redis.copy;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.data.DataSupplies;
import io.murmur.server.redis.data.FailureReplies;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes a [KeyContent] to a leaderless key, replacing the key's current value.
///
/// A string needs one write. A collection needs up to three writes in sequence:
///
/// 1. Delete the current value. Each element is a separate event, so writing an element replaces only the element
///    with the same name.
/// 2. Write the elements.
/// 3. Set the expiry time.
///
/// See "Copying keys" in `src/docs/design-types.md`.
final class Replacement {

    private static final Reply HALF_DONE = new Reply.Failure(
            "UNKNOWN",
            "the target key may be empty, or may have the new elements without their expiry time; the source is"
            + " unchanged. Retry the command, with REPLACE if it has that option");

    private final Call call;
    private final DataSupplies supplies;
    private final Key key;
    private final Runnable then;
    private final Deque<Mutation> steps = new ArrayDeque<>();
    private final @Nullable CausalPast past;
    private boolean hasWritten;

    /// The key to write and its new content.
    ///
    /// @param empty the causal history of the key when it was read and found absent; null to overwrite any value
    record Order(Key key, KeyContent carried, @Nullable CausalPast empty) {}

    private Replacement(Call call, DataSupplies supplies, Order order, Runnable then) {
        this.call = call;
        this.supplies = supplies;
        this.key = order.key();
        this.past = order.empty();
        this.then = then;
    }

    /// Writes the content and then runs `then`. If a write fails, replies with an error instead.
    static void write(Call call, DataSupplies supplies, Order order, Runnable then) {
        Replacement replacement = new Replacement(call, supplies, order, then);
        KeyContent carried = order.carried();
        switch (carried.content()) {
            case Content.Text(var value) -> replacement.steps.add(new Mutation.Set(value, carried.expiry()));
            case Content.Elements(var type, var held) -> {
                if (order.empty() == null) {
                    replacement.steps.add(new Mutation.Delete());
                }
                // The elements carry the expiry time themselves, in case the node fails before the next step. The
                // next step is still needed, because only an expiry event applies to the whole key.
                boolean expires = carried.expiry() != Lifetime.PLAIN
                        && supplies.expiryOptions().cluster().hasExpiringElements();
                replacement.steps.add(
                        new PutElements(type, entriesOf(type, held), expires ? carried.expiry() : Lifetime.KEPT));
                if (carried.expiry() != Lifetime.PLAIN) {
                    replacement.steps.add(new Mutation.Expire(carried.expiry()));
                }
            }
            case Content.ExpiringHash _, Content.Items _, StreamContent _, Content.Unserved _ -> {}
        }
        replacement.next();
    }

    private static List<PutElements.Entry> entriesOf(KeyType type, Map<Value, Value> held) {
        List<PutElements.Entry> entries = new ArrayList<>(held.size());
        held.forEach((name, value) -> entries.add(new PutElements.Entry(name, type == KeyType.SET ? null : value)));
        return entries;
    }

    private void next() {
        Mutation step = steps.poll();
        if (step == null) {
            then.run();
            return;
        }
        // Only a write that replaces the whole value takes a causal context. Writes of elements and of expiry times
        // determine their own context.
        call.submit(supplies.put(key, step, step instanceof Mutation.Set ? past : null), this::written);
    }

    private void written(Outcome outcome) {
        if (outcome instanceof Outcome.Written) {
            hasWritten = true;
            next();
        } else {
            call.answer(hasWritten ? HALF_DONE : FailureReplies.of(outcome));
        }
    }
}
