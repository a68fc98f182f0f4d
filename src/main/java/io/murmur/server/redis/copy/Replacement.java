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

/// Writes what is carried into a key, in the place of what is there.
///
/// A value is one write. A collection is up to three, one after the other: what is there is deleted, the elements are
/// put, and their end is set, since elements are events beside others and take no place but their own
/// (`src/docs/design-types.md`, "Copying keys").
final class Replacement {

    private static final Reply HALF_DONE = new Reply.Failure(
            "UNKNOWN",
            "the key that is written to may hold nothing now, or the new elements without their end; what they come"
                    + " from is as it was: repeat the command, with REPLACE if it takes that");

    private final Call call;
    private final DataSupplies supplies;
    private final Key key;
    private final Runnable then;
    private final Deque<Mutation> steps = new ArrayDeque<>();
    private final @Nullable CausalPast past;
    private boolean hasWritten;

    /// What is written where.
    ///
    /// @param empty what was known of the key when it showed nothing; null to take the place of whatever it holds
    record Order(Key key, KeyContent carried, @Nullable CausalPast empty) {}

    private Replacement(Call call, DataSupplies supplies, Order order, Runnable then) {
        this.call = call;
        this.supplies = supplies;
        this.key = order.key();
        this.past = order.empty();
        this.then = then;
    }

    /// Writes, and goes on with `then`, or answers why it could not.
    static void write(Call call, DataSupplies supplies, Order order, Runnable then) {
        Replacement replacement = new Replacement(call, supplies, order, then);
        KeyContent carried = order.carried();
        switch (carried.content()) {
            case Content.Text(var value) -> replacement.steps.add(new Mutation.Set(value, carried.expiry()));
            case Content.Elements(var type, var held) -> {
                if (order.empty() == null) {
                    replacement.steps.add(new Mutation.Delete());
                }
                // The elements carry the time themselves, in case the node fails before the next step. That step
                // is still needed: unlike these times, an expiry event applies to the whole key.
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
        // A context is for what takes the place of all: elements and ends have their own.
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
