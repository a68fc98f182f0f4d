package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.ClientOperation.Put;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.List;

/// Encodes a client operation at the end of a message: a tag, then its fields.
final class OperationField {

    private static final int GET = 1;
    private static final int PUT = 2;
    private static final int LIST = 3;
    private static final int COUNT = 4;

    /// The tag that precedes an operation whose sender wants a latency breakdown.
    static final int DETAILED = 5;

    /// The tag that precedes an operation of a causal session. It is followed by the events that the session has
    /// seen.
    private static final int IN_SESSION = 6;

    private static final int CONFIRM = 7;
    private static final int EXECUTE = 8;
    private static final int QUERY = 9;

    /// The flags of a write. They use the two bits that [MutationField] leaves free.
    private static final int FLAG_RETRY = 4;
    private static final int FLAG_NEVER_RETRIED = 8;

    private OperationField() {}

    static void write(ClientOperation operation, BytesWriter out) {
        switch (operation) {
            case ClientOperation.Get(var key, var readQuorum) -> {
                out.u8(GET);
                Fields.writeKey(key, out);
                Fields.writeAmount(readQuorum, out);
            }
            case Put put -> writePut(put, out.u8(PUT));
            case ClientOperation.Execute(var keys, var program, var id) -> {
                Fields.writeKeys(keys, out.u8(EXECUTE));
                Fields.writeValue(program, out);
                id.writeTo(out);
            }
            case ClientOperation.Query(var keys, var program, var readQuorum, _, _) -> {
                Fields.writeKeys(keys, out.u8(QUERY));
                Fields.writeValue(program, out);
                Fields.writeAmount(readQuorum, out);
            }
            case ClientOperation.InSession(var inner, var sessionEvents) -> {
                sessionEvents.writeTo(out.u8(IN_SESSION));
                write(inner, out);
            }
            case ClientOperation.List(var partition, var fromHash, var limit, var database, _, _) -> {
                out.u8(LIST).varint(partition).i64(fromHash);
                Fields.writeAmount(limit, out);
                Fields.writeDatabase(database, out);
            }
            case ClientOperation.Count(var partition, _, _) ->
                out.u8(COUNT).varint(partition);
            case ClientOperation.Confirm(var partition, var events, var replicas, var waitMillis) -> {
                events.writeTo(out.u8(CONFIRM).varint(partition));
                Fields.writeAmount(replicas, out);
                Fields.writeAmount(waitMillis, out);
            }
        }
    }

    static ClientOperation read(BytesReader in) {
        int tag = in.u8();
        return tag == IN_SESSION ? readInSession(in) : read(tag, in);
    }

    private static ClientOperation read(int tag, BytesReader in) {
        return switch (tag) {
            case GET -> new ClientOperation.Get(Fields.readKey(in), Fields.readAmount(in));
            case PUT -> readPut(in);
            case EXECUTE ->
                new ClientOperation.Execute(readKeysOfProgram(in), Fields.readValue(in), OperationId.readFrom(in));
            case QUERY -> new ClientOperation.Query(readKeysOfProgram(in), Fields.readValue(in), Fields.readAmount(in));
            case LIST ->
                new ClientOperation.List(
                        Fields.readPartition(in), in.i64(), Fields.readAmount(in), Fields.readDatabase(in));
            case COUNT -> new ClientOperation.Count(Fields.readPartition(in));
            case CONFIRM ->
                new ClientOperation.Confirm(
                        Fields.readPartition(in),
                        VersionVector.readFrom(in),
                        Fields.readAmount(in),
                        Fields.readAmount(in));
            default -> throw new MalformedBytes("operations of kind " + tag + " are not known to this version");
        };
    }

    private static ClientOperation.InSession readInSession(BytesReader in) {
        VersionVector sessionEvents = VersionVector.readFrom(in);
        // This overload does not accept the session tag, so sessions cannot be nested.
        if (read(in.u8(), in) instanceof ClientOperation.OfKey operation) {
            return new ClientOperation.InSession(operation, sessionEvents);
        }
        throw new MalformedBytes("only reads and writes of keys are in a session");
    }

    private static List<Key> readKeysOfProgram(BytesReader in) {
        List<Key> keys = Fields.readKeys(in);
        if (keys.isEmpty()
                || keys.stream().anyMatch(key -> key.slot() != keys.getFirst().slot())) {
            throw new MalformedBytes("a program has no key, or keys of several slots");
        }
        return keys;
    }

    private static void writePut(Put put, BytesWriter out) {
        out.u8(MutationField.flagsOf(put.mutation(), put.past()) | flagOf(put.tries()));
        Fields.writeKey(put.key(), out);
        put.operation().writeTo(out);
        Fields.writeAmount(put.writeQuorum(), out);
        MutationField.write(put.mutation(), put.past(), out);
    }

    private static int flagOf(AttemptCount attempts) {
        return switch (attempts) {
            case ONLY -> FLAG_NEVER_RETRIED;
            case FIRST -> 0;
            case AGAIN -> FLAG_RETRY;
        };
    }

    private static AttemptCount attemptsOf(int flags) {
        return switch (flags & (FLAG_RETRY | FLAG_NEVER_RETRIED)) {
            case 0 -> AttemptCount.FIRST;
            case FLAG_RETRY -> AttemptCount.AGAIN;
            case FLAG_NEVER_RETRIED -> AttemptCount.ONLY;
            default -> throw new MalformedBytes("a write is flagged both as a retry and as never retried");
        };
    }

    private static Put readPut(BytesReader in) {
        int flags = Fields.readFlags(in, MutationField.FLAGS | FLAG_RETRY | FLAG_NEVER_RETRIED);
        Key key = Fields.readKey(in);
        OperationId operation = OperationId.readFrom(in);
        int writeQuorum = Fields.readAmount(in);
        MutationField.DecodedMutation decoded = MutationField.read(flags, in);
        AttemptCount attempts = attemptsOf(flags);
        if (!decoded.mutation().isOfWholeKey() && attempts != AttemptCount.ONLY) {
            throw new MalformedBytes("an increment, or a change of elements, is flagged as safe to retry");
        }
        return new Put(key, decoded.mutation(), decoded.past(), operation, attempts, writeQuorum);
    }
}
