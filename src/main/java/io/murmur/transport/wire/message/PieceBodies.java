package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// Encodes the messages that repair an object in pieces.
final class PieceBodies {

    private static final int NO_REST = 0;

    private PieceBodies() {}

    static void writeSendPiece(SyncRequest.SendPiece request, BytesWriter out) {
        writeObject(request.object(), out.i64(request.correlation()));
        out.varint(request.offset()).varint(request.bytesMax());
    }

    static SyncRequest.SendPiece readSendPiece(BytesReader in) {
        long correlation = in.i64();
        LargeObject object = readObject(in);
        return new SyncRequest.SendPiece(correlation, object, in.count(object.bytes()), in.count(Integer.MAX_VALUE));
    }

    static void writeInPieces(SyncReply.InPieces reply, BytesWriter out) {
        writeObject(reply.object(), out.i64(reply.correlation()));
        Fields.writeValue(reply.piece(), out);
        SyncReply rest = reply.rest();
        if (rest == null) {
            out.u8(NO_REST);
        } else {
            MessageKind kind = MessageKind.of(rest);
            kind.write(rest, out.u8(kind.tag()));
        }
    }

    static SyncReply.InPieces readInPieces(BytesReader in) {
        long correlation = in.i64();
        LargeObject object = readObject(in);
        Value piece = Fields.readValue(in);
        return new SyncReply.InPieces(correlation, object, piece, readRest(in));
    }

    private static @Nullable SyncReply readRest(BytesReader in) {
        int tag = in.u8();
        if (tag == NO_REST) {
            return null;
        }
        MessageKind kind = MessageKind.ofTag(tag);
        if (kind == MessageKind.MISSING_SENT || kind == MessageKind.OBJECTS_SENT || kind == MessageKind.KEYS_SHOWN) {
            var rest = (SyncReply) kind.read(in);
            if (hasObjects(rest)) {
                return rest;
            }
        }
        throw new MalformedBytes("a shortened reply with tag " + tag + " has no objects");
    }

    private static boolean hasObjects(SyncReply reply) {
        return (reply instanceof SyncReply.MissingSent page && !page.objects().isEmpty())
                || (reply instanceof SyncReply.ObjectsSent sent
                        && !sent.objects().isEmpty())
                || (reply instanceof SyncReply.KeysShown shown
                        && !shown.objects().isEmpty());
    }

    private static void writeObject(LargeObject object, BytesWriter out) {
        Fields.writeKey(object.key(), out.varint(object.partition()));
        object.context().writeTo(out.i64(object.digest()).varint(object.bytes()));
    }

    private static LargeObject readObject(BytesReader in) {
        return new LargeObject(
                Fields.readPartition(in),
                Fields.readKey(in),
                in.i64(),
                in.count(Integer.MAX_VALUE),
                VersionVector.readFrom(in));
    }
}
