package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// A [TransactionStep] as bytes.
public final class StepFormat {

    private static final int PREPARE = 1;
    private static final int LOCK = 2;
    private static final int FETCH = 3;
    private static final int STAGE = 4;
    private static final int DECIDE = 5;
    private static final int FINISH = 6;
    private static final int INQUIRE = 7;
    private static final int FORGET = 8;

    private StepFormat() {}

    static void write(TransactionStep step, BytesWriter out) {
        switch (step) {
            case TransactionStep.Prepare(var header, var waits, var commands) -> {
                header.writeTo(out.u8(PREPARE));
                writeList(commands.commands(), GroupFormat::write, out.u8(waits ? 1 : 0));
                writeList(commands.watched(), StepFormat::write, out);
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
            case TransactionStep.Stage(var id, var changes) -> {
                id.writeTo(out.u8(STAGE));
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
        int kind = in.u8();
        return switch (kind) {
            case PREPARE ->
                new TransactionStep.Prepare(
                        TransactionHeader.readFrom(in),
                        in.u8() != 0,
                        new GroupOperation.Transaction(readList(in, GroupFormat::readRequest), readWatched(in)));
            case LOCK ->
                new TransactionStep.Lock(
                        TransactionHeader.readFrom(in), in.u8() != 0, readWatched(in), readKeys(in), in.u8() != 0);
            case FETCH ->
                new TransactionStep.Fetch(TransactionId.readFrom(in), Key.ofOwned(in.bytes()), GroupFormat.readKey(in));
            case STAGE -> new TransactionStep.Stage(TransactionId.readFrom(in), StagedChanges.readFrom(in));
            case DECIDE ->
                new TransactionStep.Decide(
                        TransactionId.readFrom(in), in.u8() != 0, readList(in, TransactionId::readFrom));
            case FINISH -> new TransactionStep.Finish(TransactionId.readFrom(in), in.u8() != 0);
            case INQUIRE -> new TransactionStep.Inquire(TransactionId.readFrom(in));
            case FORGET -> new TransactionStep.Forget(readList(in, TransactionId::readFrom));
            default -> throw new MalformedBytes("no step of a transaction has the number " + kind);
        };
    }

    private static void write(GroupMessage.Watched watched, BytesWriter out) {
        out.bytes(watched.key().bytes()).varint(watched.version());
    }

    static List<GroupMessage.Watched> readWatched(BytesReader in) {
        return readList(in, one -> new GroupMessage.Watched(Key.ofOwned(one.bytes()), one.varint()));
    }

    static void writeKeys(List<Key> keys, BytesWriter out) {
        writeList(keys, (key, to) -> to.bytes(key.bytes()), out);
    }

    static List<Key> readKeys(BytesReader in) {
        return readList(in, one -> Key.ofOwned(one.bytes()));
    }

    /// Writes a count and the elements.
    public static <T> void writeList(Collection<T> all, BiConsumer<T, BytesWriter> one, BytesWriter out) {
        out.varint(all.size());
        all.forEach(element -> one.accept(element, out));
    }

    public static <T> List<T> readList(BytesReader in, Function<BytesReader, T> one) {
        int count = in.count(in.remaining());
        List<T> all = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            all.add(one.apply(in));
        }
        return all;
    }
}
