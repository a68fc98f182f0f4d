package io.murmur.server.redis.copy;

import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpLimits;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.engine.keys.RestoreOptions;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.data.DataSupplies;
import io.murmur.server.redis.data.FailureReplies;
import org.jspecify.annotations.Nullable;

/// Implements `DUMP` and `RESTORE` for leaderless (`active` and `passive`) keys. Both use the serialization format of
/// Redis.
final class DumpCommands {

    /// The maximum number of elements of a key (`murmur.replica.elements-max`).
    private static final int ELEMENTS_MAX = 10_000;

    private static final Reply BUSY = new Reply.Failure("BUSYKEY", "Target key name already exists.");

    private final DataSupplies supplies;
    private final DumpLimits limits;

    DumpCommands(DataSupplies supplies, int valueBytesMax) {
        this.supplies = supplies;
        this.limits = new DumpLimits(valueBytesMax, ELEMENTS_MAX);
    }

    void dump(Call call) {
        Key key = supplies.arguments().key(call, 1);
        call.submit(new ClientOperation.Get(key, 0), outcome -> {
            if (outcome instanceof Outcome.Read(var object)) {
                KeyContent carried = KeyContent.of(key, object, supplies);
                call.answer(carried == null ? Replies.NULL : Reply.bulk(DumpWriter.write(carried.content())));
            } else {
                call.answer(FailureReplies.of(outcome));
            }
        });
    }

    void restore(Call call) {
        Key key = supplies.arguments().key(call, 1);
        RestoreOptions options = RestoreOptions.of(call.request());
        long end = options.endOf(call.request(), supplies.expiryOptions().countedFrom(), Lifetime.PLAIN);
        Content content = DumpReader.read(call.request().at(3), limits);
        if (content instanceof Content.Unserved(var what)) {
            call.answer(new Reply.Failure(
                    "NOTSUPPORTED",
                    "the payload contains " + what + ", which the namespace "
                    + supplies.namespaces().of(key).name()
                    + " cannot store; see src/docs/commands.md for the reason. Nothing was written."));
            return;
        }
        KeyContent carried = new KeyContent(content, end);
        if (options.replaces()) {
            write(call, key, carried, null);
            return;
        }
        call.submit(new ClientOperation.Get(key, 0), outcome -> {
            if (!(outcome instanceof Outcome.Read(var object))) {
                call.answer(FailureReplies.of(outcome));
            } else if (supplies.typeOf(key, object) != null) {
                call.answer(BUSY);
            } else {
                write(call, key, carried, object.past());
            }
        });
    }

    /// Writes the restored content. If it has already expired, the key is deleted or stays absent, as in Redis.
    ///
    /// @param empty the causal history of the key when it was read and found absent; null to overwrite any value
    private void write(Call call, Key key, KeyContent carried, @Nullable CausalPast empty) {
        boolean hasEnded = carried.expiry() != Lifetime.PLAIN
                && carried.expiry() <= supplies.expiryOptions().now();
        if (!hasEnded) {
            Replacement.write(
                    call, supplies, new Replacement.Order(key, carried, empty), () -> call.answer(Replies.OK));
        } else if (empty != null) {
            call.answer(Replies.OK);
        } else {
            call.submit(
                    supplies.put(key, new Mutation.Delete()),
                    outcome ->
                            call.answer(outcome instanceof Outcome.Written ? Replies.OK : FailureReplies.of(outcome)));
        }
    }
}
