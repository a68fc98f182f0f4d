package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// Encodes the mutation of a write and the causal past of its writer within a message
/// (`src/main/java/io/murmur/transport/wire/FORMATS.md`, "Fields of messages"). The causal past says which earlier
/// writes of the key the writer has seen.
///
/// A byte of flags says which parts are present. The parts themselves follow after the other fields of the message.
/// The flags 4 and 8 are free for the enclosing message.
final class MutationField {

    private static final int HAS_VALUE = 1;
    private static final int HAS_CONTEXT = 2;
    private static final int HAS_EXPIRY = 16;

    /// The flag of an increment. An increment has no expiry, so together with [#HAS_EXPIRY] this flag marks a change
    /// to another data type instead.
    private static final int HAS_AMOUNT = 32;

    private static final int HAS_TOTALS = 128;

    /// All flags that this class may set.
    static final int FLAGS = HAS_VALUE | HAS_CONTEXT | HAS_EXPIRY | HAS_AMOUNT | HAS_TOTALS;

    private MutationField() {}

    static int flagsOf(Mutation mutation, @Nullable CausalPast past) {
        int flags = past == null ? 0 : past.totals().isEmpty() ? HAS_CONTEXT : HAS_CONTEXT | HAS_TOTALS;
        return switch (mutation) {
            case CounterAdd _ -> flags | HAS_AMOUNT;
            case TypeChange _, WriteContent _ -> flags | HAS_EXPIRY | HAS_AMOUNT;
            case Mutation.Recorded _ -> throw new InvariantViolation("the effects of commands are not sent");
            case Mutation.OfWholeKey write ->
                flags | (write.value() == null ? 0 : HAS_VALUE) | (write.end() == Lifetime.PLAIN ? 0 : HAS_EXPIRY);
        };
    }

    static void write(Mutation mutation, @Nullable CausalPast past, BytesWriter out) {
        if (mutation instanceof Mutation.Set(var value, _)) {
            Fields.writeValue(value, out);
        }
        if (past != null) {
            past.context().writeTo(out);
        }
        switch (mutation) {
            case WriteContent write -> write.writeTo(out);
            case TypeChange change -> change.writeTo(out);
            case Mutation.OfWholeKey write when write.end() != Lifetime.PLAIN -> out.i64(write.end());
            case Mutation.OfWholeKey _, Mutation.Recorded _ -> {}
        }
        if (past != null && !past.totals().isEmpty()) {
            past.totals().writeTo(out);
        }
    }

    /// A decoded mutation with its causal past.
    record DecodedMutation(Mutation mutation, @Nullable CausalPast past) {}

    static DecodedMutation read(int flags, BytesReader in) {
        Value value = has(flags, HAS_VALUE) ? Fields.readValue(in) : null;
        VersionVector context = has(flags, HAS_CONTEXT) ? VersionVector.readFrom(in) : null;
        Mutation mutation = mutation(flags, value, in);
        if (has(flags, HAS_AMOUNT) && value != null) {
            throw new MalformedBytes("an increment or a change of another data type has contradictory flags");
        }
        Totals totals = has(flags, HAS_TOTALS) ? Totals.readFrom(in) : Totals.EMPTY;
        return new DecodedMutation(mutation, context == null ? null : CausalPast.validated(context, totals));
    }

    private static boolean has(int flags, int flag) {
        return (flags & flag) != 0;
    }

    private static Mutation mutation(int flags, @Nullable Value value, BytesReader in) {
        if (!has(flags, HAS_AMOUNT)) {
            return readWholeKeyWrite(flags, value, in);
        }
        return has(flags, HAS_EXPIRY) ? DataTypes.readChange(in) : new CounterAdd(in.i64());
    }

    private static Mutation readWholeKeyWrite(int flags, @Nullable Value value, BytesReader in) {
        long expiry = has(flags, HAS_EXPIRY) ? Fields.readExpiry(in) : Lifetime.PLAIN;
        // Without a value, the write only sets an expiry, so it cannot ask to keep the old one.
        if (value == null && expiry == Lifetime.KEPT) {
            throw new MalformedBytes("an expiry has no time");
        }
        return Mutation.of(value, expiry);
    }
}
