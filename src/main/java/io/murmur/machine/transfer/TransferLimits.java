package io.murmur.machine.transfer;

import io.murmur.machine.dialogue.Patience;
import io.murmur.machine.transfer.message.ChunkMessage.Offered;
import java.util.LongSummaryStatistics;

/// Limits of large messages, `murmur.transfer` in the configuration. They are the same on all nodes of a cluster,
/// so that every node accepts what another one sends.
///
/// @param pieceBytes size of a piece; with its headers it must fit into a frame
/// @param messageBytesMax maximum size of a message; at least a few times the longest value, since an object may
///     contain siblings
/// @param credit limits of pieces in flight
/// @param outgoing memory limits of the sender; beyond them messages are refused at once
/// @param incoming memory limits of the receiver; beyond them offers wait
/// @param waitingPerPeerMax maximum number of waiting offers of one sender; at least as many as it may send.
///     Further ones, for example those of an earlier process, have to be repeated
/// @param endedMax number of ended transfers that a receiver remembers, to recognise late messages
/// @param timeouts when something is repeated or given up
public record TransferLimits(
        int pieceBytes,
        int messageBytesMax,
        Credit credit,
        Room outgoing,
        Room incoming,
        int waitingPerPeerMax,
        int endedMax,
        Timeouts timeouts) {

    /// Limits of pieces in flight.
    ///
    /// @param windowPieces pieces of a transfer after the first missing one that a sender may send
    /// @param inFlightPiecesMax pieces of all transfers to one receiver that may be unacknowledged
    public record Credit(int windowPieces, int inFlightPiecesMax) {

        /// The number of pieces that a grant can describe.
        public static final int WINDOW_PIECES_MAX = Long.SIZE;

        public Credit {
            require(windowPieces, 1, WINDOW_PIECES_MAX, "credit.window-pieces");
            require(inFlightPiecesMax, 1, 1 << 16, "credit.in-flight-pieces-max");
        }
    }

    /// Memory limits, in total and for each peer.
    public record Room(long bytesMax, long bytesPerPeerMax, int transfersMax, int transfersPerPeerMax) {
        public Room {
            require(bytesPerPeerMax, 1, 1L << 40, "(outgoing or incoming).bytes-per-peer-max");
            require(bytesMax, bytesPerPeerMax, 1L << 40, "(outgoing or incoming).bytes-max");
            require(transfersPerPeerMax, 1, 1 << 20, "(outgoing or incoming).transfers-per-peer-max");
            require(transfersMax, transfersPerPeerMax, 1 << 20, "(outgoing or incoming).transfers-max");
        }

        /// Whether a message has room beside all others, whose sizes are `held`.
        boolean hasRoomFor(int bytes, LongSummaryStatistics held) {
            return held.getSum() + bytes <= bytesMax && held.getCount() < transfersMax;
        }

        /// Whether a message has room beside the others of its peer, whose sizes are `held`.
        boolean hasShareFor(int bytes, LongSummaryStatistics held) {
            return held.getSum() + bytes <= bytesPerPeerMax && held.getCount() < transfersPerPeerMax;
        }
    }

    /// When something is repeated or given up.
    ///
    /// @param resendMillis silence after which a sender repeats its offer; doubled with each attempt, up to
    ///     [#BACKOFF_MAX] times
    /// @param attemptsMax number of repeated offers without an answer after which a transfer fails
    /// @param lifetimeMillisMax maximum duration of a transfer without a remaining time of its own
    /// @param silenceMillis silence after which a receiver removes a transfer
    public record Timeouts(long resendMillis, int attemptsMax, long lifetimeMillisMax, long silenceMillis) {

        /// Maximum time between two attempts, as a multiple of the first.
        public static final int BACKOFF_MAX = 8;

        public Timeouts {
            require(resendMillis, 1, 60_000, "patience.resend-interval");
            require(attemptsMax, 1, 1000, "patience.attempts-max");
            require(lifetimeMillisMax, resendMillis, 3_600_000, "patience.lifetime-max");
            require(silenceMillis, 2 * BACKOFF_MAX * resendMillis, 3_600_000, "patience.silence-timeout");
        }

        Patience offers() {
            return new Patience(resendMillis, BACKOFF_MAX * resendMillis, attemptsMax + 1);
        }
    }

    public static final TransferLimits DEFAULT = new TransferLimits(
            64 * 1024,
            33 << 20,
            new Credit(4, 16),
            new Room(64L << 20, 33L << 20, 1024, 512),
            new Room(33L << 20, 33L << 20, 1024, 512),
            512,
            8192,
            new Timeouts(250, 8, 30_000, 10_000));

    public TransferLimits {
        require(pieceBytes, Offered.PIECE_BYTES_MIN, 1 << 20, "piece-bytes");
        require(messageBytesMax, pieceBytes, 1 << 30, "message-bytes-max");
        require(outgoing.bytesPerPeerMax(), messageBytesMax, 1L << 40, "outgoing.bytes-per-peer-max");
        require(incoming.bytesPerPeerMax(), messageBytesMax, 1L << 40, "incoming.bytes-per-peer-max");
        require(waitingPerPeerMax, outgoing.transfersPerPeerMax(), 1 << 20, "waiting-per-peer-max");
        require(endedMax, 1, 1 << 24, "ended-max");
    }

    private static void require(long value, long min, long max, String key) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "murmur.transfer." + key + " is " + value + "; it must be from " + min + " to " + max);
        }
    }
}
