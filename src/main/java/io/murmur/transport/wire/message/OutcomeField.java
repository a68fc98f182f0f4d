package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.InvariantViolation;

/// Encodes the outcome of an operation at the end of a message: a tag, then its fields.
final class OutcomeField {

    private static final int READ = 1;
    private static final int WRITTEN = 2;
    private static final int LISTED = 3;
    private static final int COUNTED = 4;
    private static final int FAILED = 5;
    private static final int EXECUTED = 7;

    private static final int FLAG_EXISTED = 1;
    private static final int FLAG_HAS_NUMBER = 2;
    private static final int FLAG_HAS_TOTALS = 4;

    /// The tag that precedes the spans of an operation. The outcome follows after the spans.
    static final int DETAILED = 6;

    private OutcomeField() {}

    static void write(Outcome outcome, BytesWriter out) {
        switch (outcome) {
            case Outcome.Read(var object) -> Fields.writeObject(object, out.u8(READ));
            case Outcome.Written written -> writeWritten(written, out.u8(WRITTEN));
            case Outcome.Executed(var result, var context, var hasWritten) -> {
                Fields.writeValue(result, out.u8(EXECUTED));
                context.writeTo(out);
                Fields.writeFlag(hasWritten, out);
            }
            case Outcome.Listed(var keys, var nextHash, var isLastPage, _) -> {
                Fields.writeKeys(keys, out.u8(LISTED));
                Fields.writeFlag(isLastPage, out.i64(nextHash));
            }
            case Outcome.Counted(var keyCounts) -> keyCounts.writeTo(out.u8(COUNTED));
            case Outcome.Described _, Outcome.LookedUp _ -> throw new InvariantViolation("this outcome is not sent");
            case Outcome.Failed(var failure) -> Codes.FAILURE.write(failure, out.u8(FAILED));
        }
    }

    private static void writeWritten(Outcome.Written written, BytesWriter out) {
        Totals totals = written.past().totals();
        written.past().context().writeTo(out);
        // The flags say which optional fields follow. A number of 0 and empty totals are omitted.
        out.u8((written.existed() ? FLAG_EXISTED : 0)
                | (written.number() == 0 ? 0 : FLAG_HAS_NUMBER)
                | (totals.isEmpty() ? 0 : FLAG_HAS_TOTALS));
        if (written.number() != 0) {
            out.i64(written.number());
        }
        if (!totals.isEmpty()) {
            totals.writeTo(out);
        }
    }

    private static Outcome readWritten(BytesReader in) {
        VersionVector context = VersionVector.readFrom(in);
        int flags = Fields.readFlags(in, FLAG_EXISTED | FLAG_HAS_NUMBER | FLAG_HAS_TOTALS);
        long number = (flags & FLAG_HAS_NUMBER) == 0 ? 0 : in.i64();
        Totals totals = (flags & FLAG_HAS_TOTALS) == 0 ? Totals.EMPTY : Totals.readFrom(in);
        return new Outcome.Written(CausalPast.validated(context, totals), (flags & FLAG_EXISTED) != 0, number);
    }

    static Outcome read(BytesReader in) {
        int tag = in.u8();
        return switch (tag) {
            case READ -> new Outcome.Read(Fields.readObject(in));
            case WRITTEN -> readWritten(in);
            case EXECUTED ->
                new Outcome.Executed(Fields.readValue(in), VersionVector.readFrom(in), Fields.readFlag(in));
            case LISTED -> new Outcome.Listed(Fields.readKeys(in), in.i64(), Fields.readFlag(in));
            case COUNTED -> new Outcome.Counted(KeyCounts.readFrom(in));
            case FAILED -> new Outcome.Failed(Codes.FAILURE.read(in));
            default -> throw new MalformedBytes("outcomes of kind " + tag + " are not known to this version");
        };
    }
}
