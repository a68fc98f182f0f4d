package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.transfer.message.ChunkMessage.Granted;
import io.murmur.machine.transfer.message.ChunkMessage.Offered;
import io.murmur.machine.transfer.message.ChunkMessage.Sent;
import io.murmur.machine.transfer.message.ChunkMessage.Stopped;
import io.murmur.machine.transfer.message.TransferId;

/// Encodes the messages with which a large message is transferred in pieces. The sender offers the transfer, the
/// receiver grants a number of pieces, the sender sends them, and either side may stop. Each body begins with the
/// transfer id, whose number is the correlation.
final class ChunkBodies {

    private ChunkBodies() {}

    static void writeOffered(Offered offered, BytesWriter out) {
        writeTransferId(offered.transfer(), out);
        out.i64(offered.targetBoot()).varint(offered.bytes()).varint(offered.pieceBytes());
        // The remaining time is written plus 1, because it is -1 if there is no deadline, and varints are unsigned.
        out.i32(offered.checksum()).varint(offered.remainingMillis() + 1L);
    }

    static Offered readOffered(BytesReader in) {
        TransferId transfer = readTransferId(in);
        long targetBoot = in.i64();
        int bytes = Fields.readAmount(in);
        int pieceBytes = Fields.readAmount(in);
        if (bytes == 0 || pieceBytes < Offered.PIECE_BYTES_MIN) {
            throw new MalformedBytes(bytes + " bytes are offered in pieces of " + pieceBytes);
        }
        return new Offered(transfer, targetBoot, bytes, pieceBytes, in.i32(), readRemainingMillis(in));
    }

    private static int readRemainingMillis(BytesReader in) {
        long encoded = in.varint();
        if (encoded < 0 || encoded > Integer.MAX_VALUE + 1L) {
            throw new MalformedBytes("a remaining time is written as " + Long.toUnsignedString(encoded));
        }
        return (int) (encoded - 1);
    }

    static void writeGranted(Granted granted, BytesWriter out) {
        writeTransferId(granted.transfer(), out);
        out.varint(granted.received()).i64(granted.beyond()).varint(granted.upToPiece());
    }

    static Granted readGranted(BytesReader in) {
        return new Granted(readTransferId(in), Fields.readAmount(in), in.i64(), Fields.readAmount(in));
    }

    static void writeSent(Sent sent, BytesWriter out) {
        writeTransferId(sent.transfer(), out);
        out.varint(sent.index()).varint(sent.piece().length());
        sent.piece().writeTo(out);
    }

    /// Decodes a piece without copying it. The result refers to the bytes of the frame.
    static Sent readSent(BytesReader in) {
        return new Sent(readTransferId(in), Fields.readAmount(in), in.slice(in.count(in.remaining())));
    }

    static void writeStopped(Stopped stopped, BytesWriter out) {
        writeTransferId(stopped.transfer(), out);
        Codes.STOP_REASON.write(stopped.reason(), out);
    }

    static Stopped readStopped(BytesReader in) {
        return new Stopped(readTransferId(in), Codes.STOP_REASON.read(in));
    }

    private static void writeTransferId(TransferId transfer, BytesWriter out) {
        out.i64(transfer.number()).i64(transfer.boot());
    }

    private static TransferId readTransferId(BytesReader in) {
        return new TransferId(in.i64(), in.i64());
    }
}
