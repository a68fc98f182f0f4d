package io.murmur.consensus.group.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.group.state.StagedChanges;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// The wire format of [TransactionStep], with helpers for lists that the other formats share. [GroupFormat] embeds a
/// step in a [GroupMessage.Submit].
public final class StepFormat {

    private static final int PREPARE = 1;
    private static final int LOCK = 2;
    private static final int FETCH = 3;
    private static final int STAGE = 4;
    private static final int DECIDE = 5;
    private static final int FINISH = 6;
    private static final int INQUIRE = 7;
    private static final int FORGET = 8;
    private static final int TIMED_PREPARE = 9;
    private static final int TIMED_STAGE = 10;
    private static final int PREPARE_AT = 11;
    private static final int OBSERVE = 12;
    private static final int READ = 13;

    private StepFormat() {}

    static void write(TransactionStep step, BytesWriter out) {
        switch (step) {
            case TransactionStep.Observe(var keys) -> writeKeys(keys, out.u8(OBSERVE));
            case TransactionStep.Read(var moment, var part) -> {
                moment.writeTo(out.u8(READ));
                writePart(part, out);
            }
            case TransactionStep.Prepare(var header, var waits, var part, var deadlineMillis) -> {
                header.writeTo(
                        deadlineMillis == TransactionStep.UNTIMED
                                ? out.u8(PREPARE)
                                : out.u8(TIMED_PREPARE).i64(deadlineMillis));
                writePart(part, out.u8(waits ? 1 : 0));
            }
            case TransactionStep.PrepareAt(var id, var moment, var part) -> {
                id.writeTo(out.u8(PREPARE_AT));
                moment.writeTo(out);
                writePart(part, out);
            }
            case TransactionStep.Lock(var header, var waits, var watched, var keys, var writes) -> {
                header.writeTo(out.u8(LOCK));
                writeList(watched, StepFormat::write, out.u8(waits ? 1 : 0));
                writeKeys(keys, out);
                out.u8(writes ? 1 : 0);
            }
            case TransactionStep.Fetch(var id, var row, var collection) -> {
                id.writeTo(out.u8(FETCH));
                GroupFormat.writeKey(collection, out.bytes(row.bytes()));
            }
            case TransactionStep.Stage(var id, var changes, var millis) -> {
                id.writeTo(
                        millis == TransactionStep.UNTIMED
                                ? out.u8(STAGE)
                                : out.u8(TIMED_STAGE).i64(millis));
                changes.writeTo(out);
            }
            case TransactionStep.Decide(var id, var commits, var forgotten) -> {
                id.writeTo(out.u8(DECIDE));
                writeList(forgotten, TransactionId::writeTo, out.u8(commits ? 1 : 0));
            }
            case TransactionStep.Finish(var id, var commits) -> {
                id.writeTo(out.u8(FINISH));
                out.u8(commits ? 1 : 0);
            }
            case TransactionStep.Inquire(var id) -> id.writeTo(out.u8(INQUIRE));
            case TransactionStep.Forget(var ids) -> writeList(ids, TransactionId::writeTo, out.u8(FORGET));
        }
    }

    static TransactionStep read(BytesReader in) {
        int stepType = in.u8();
        // In the timed forms, the time precedes all other fields.
        long millis = stepType == TIMED_PREPARE || stepType == TIMED_STAGE ? in.i64() : TransactionStep.UNTIMED;
        return switch (stepType) {
            case OBSERVE -> new TransactionStep.Observe(readKeys(in));
            case READ -> new TransactionStep.Read(Moment.readFrom(in), readPart(in));
            case PREPARE, TIMED_PREPARE ->
                new TransactionStep.Prepare(TransactionHeader.readFrom(in), in.u8() != 0, readPart(in), millis);
            case PREPARE_AT ->
                new TransactionStep.PrepareAt(TransactionId.readFrom(in), Moment.readFrom(in), readPart(in));
            case LOCK ->
                new TransactionStep.Lock(
                        TransactionHeader.readFrom(in), in.u8() != 0, readWatched(in), readKeys(in), in.u8() != 0);
            case FETCH ->
                new TransactionStep.Fetch(TransactionId.readFrom(in), Key.ofOwned(in.bytes()), GroupFormat.readKey(in));
            case STAGE, TIMED_STAGE ->
                new TransactionStep.Stage(TransactionId.readFrom(in), StagedChanges.readFrom(in), millis);
            case DECIDE ->
                new TransactionStep.Decide(
                        TransactionId.readFrom(in), in.u8() != 0, readList(in, TransactionId::readFrom));
            case FINISH -> new TransactionStep.Finish(TransactionId.readFrom(in), in.u8() != 0);
            case INQUIRE -> new TransactionStep.Inquire(TransactionId.readFrom(in));
            case FORGET -> new TransactionStep.Forget(readList(in, TransactionId::readFrom));
            default -> throw new MalformedBytes("unknown type of transaction step: " + stepType);
        };
    }

    private static void writePart(GroupOperation.Transaction part, BytesWriter out) {
        writeList(part.commands(), GroupFormat::write, out);
        writeList(part.watched(), StepFormat::write, out);
    }

    private static GroupOperation.Transaction readPart(BytesReader in) {
        return new GroupOperation.Transaction(readList(in, GroupFormat::readRequest), readWatched(in));
    }

    private static void write(GroupMessage.Watched watched, BytesWriter out) {
        out.bytes(watched.key().bytes()).varint(watched.version());
    }

    static List<GroupMessage.Watched> readWatched(BytesReader in) {
        return readList(in, one -> new GroupMessage.Watched(Key.ofOwned(one.bytes()), one.varint()));
    }

    public static void writeKeys(List<Key> keys, BytesWriter out) {
        writeList(keys, (key, writer) -> writer.bytes(key.bytes()), out);
    }

    public static List<Key> readKeys(BytesReader in) {
        return readList(in, one -> Key.ofOwned(one.bytes()));
    }

    /// Writes the number of elements, followed by each element.
    public static <T> void writeList(Collection<T> elements, BiConsumer<T, BytesWriter> one, BytesWriter out) {
        out.varint(elements.size());
        elements.forEach(element -> one.accept(element, out));
    }

    /// Reads a list that [#writeList] has written.
    public static <T> List<T> readList(BytesReader in, Function<BytesReader, T> one) {
        // Each element takes at least one byte, so the remaining bytes limit a valid count.
        int count = in.count(in.remaining());
        List<T> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            elements.add(one.apply(in));
        }
        return elements;
    }
}
