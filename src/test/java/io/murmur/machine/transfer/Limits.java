package io.murmur.machine.transfer;

import io.murmur.machine.transfer.TransferLimits.Credit;
import io.murmur.machine.transfer.TransferLimits.MemoryLimits;
import io.murmur.machine.transfer.TransferLimits.Timeouts;

/// Small transfer limits for tests. Each method changes one limit.
record Limits(TransferLimits now) {

    /// Pieces of 1 KiB, messages of 20 KiB.
    static final Limits SMALL = new Limits(new TransferLimits(
            1024,
            20_000,
            new Credit(4, 8),
            new MemoryLimits(100_000, 60_000, 20, 10),
            new MemoryLimits(60_000, 40_000, 8, 4),
            10,
            50,
            new Timeouts(100, 3, 20_000, 2_000)));

    Limits messageBytesMax(int bytes) {
        return new Limits(new TransferLimits(
                now.pieceBytes(),
                bytes,
                now.credit(),
                now.outgoing(),
                now.incoming(),
                now.waitingPerPeerMax(),
                now.endedMax(),
                now.timeouts()));
    }

    Limits credit(int windowPieces, int inFlightPiecesMax) {
        return new Limits(new TransferLimits(
                now.pieceBytes(),
                now.messageBytesMax(),
                new Credit(windowPieces, inFlightPiecesMax),
                now.outgoing(),
                now.incoming(),
                now.waitingPerPeerMax(),
                now.endedMax(),
                now.timeouts()));
    }

    Limits outgoing(MemoryLimits room) {
        return new Limits(new TransferLimits(
                now.pieceBytes(),
                now.messageBytesMax(),
                now.credit(),
                room,
                now.incoming(),
                now.waitingPerPeerMax(),
                now.endedMax(),
                now.timeouts()));
    }

    Limits incoming(MemoryLimits room) {
        return new Limits(new TransferLimits(
                now.pieceBytes(),
                now.messageBytesMax(),
                now.credit(),
                now.outgoing(),
                room,
                now.waitingPerPeerMax(),
                now.endedMax(),
                now.timeouts()));
    }

    Limits remembering(int waitingPerPeerMax, int endedMax) {
        return new Limits(new TransferLimits(
                now.pieceBytes(),
                now.messageBytesMax(),
                now.credit(),
                now.outgoing(),
                now.incoming(),
                waitingPerPeerMax,
                endedMax,
                now.timeouts()));
    }

    Limits timeouts(Timeouts timeouts) {
        return new Limits(new TransferLimits(
                now.pieceBytes(),
                now.messageBytesMax(),
                now.credit(),
                now.outgoing(),
                now.incoming(),
                now.waitingPerPeerMax(),
                now.endedMax(),
                timeouts));
    }
}
