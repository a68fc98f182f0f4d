package io.murmur.config.settings;

import io.murmur.config.ConfigReader;
import io.murmur.machine.transfer.TransferLimits;
import org.jspecify.annotations.Nullable;

/// Reads `murmur.transfer`. Constraints between the values are checked by [TransferLimits].
final class TransferReader {

    private static final long MIB = 1L << 20;
    private static final String MESSAGE_BYTES_KEY = "message-bytes-max";
    private static final String BYTES_PER_PEER_KEY = "bytes-per-peer-max";
    /// The lower bound for the default of `bytes-per-peer-max`. Earlier versions used this value on every node that
    /// did not configure the limit.
    private static final long DEFAULT_MESSAGE_BYTES_MIN = 16 * MIB;
    /// The default maximum size of a message. It is enough for two values of the maximum size.
    private static final long DEFAULT_MESSAGE_BYTES = 33 * MIB;

    private static final long KIB = 1L << 10;
    private static final long GIB = 1L << 30;
    private static final long TIB = 1L << 40;
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;

    private final ConfigReader transfer;

    private TransferReader(ConfigReader transfer) {
        this.transfer = transfer;
    }

    /// Reads the limits. Returns null if they have problems.
    ///
    /// @param transfer the settings below `murmur.transfer`
    static @Nullable TransferLimits read(ConfigReader transfer) {
        return new TransferReader(transfer).readAll();
    }

    private @Nullable TransferLimits readAll() {
        int problemsBefore = transfer.problems().count();
        int pieceBytes = (int) transfer.size("piece-bytes", KIB, MIB);
        int waitingPerPeerMax = transfer.integer("waiting-per-peer-max", 1, 1 << 20);
        int endedMax = transfer.integer("ended-max", 1, 1 << 24);
        TransferLimits.Credit credit = credit(transfer.at("credit"));
        TransferLimits.MemoryLimits outgoing = capacity(transfer.at("outgoing"));
        TransferLimits.MemoryLimits incoming = capacity(transfer.at("incoming"));
        TransferLimits.Timeouts timeouts = timeouts(transfer.at("patience"));
        if (outgoing == null
                || incoming == null
                || timeouts == null
                || transfer.problems().count() > problemsBefore) {
            return null;
        }
        // By default, a message is no larger than what one peer may have in transfer in either direction.
        int messageBytesMax = transfer.valueOf(MESSAGE_BYTES_KEY) == null
                ? (int) Math.min(
                        DEFAULT_MESSAGE_BYTES, Math.min(outgoing.bytesPerPeerMax(), incoming.bytesPerPeerMax()))
                : (int) transfer.size(MESSAGE_BYTES_KEY, KIB, GIB);
        try {
            return new TransferLimits(
                    pieceBytes, messageBytesMax, credit, outgoing, incoming, waitingPerPeerMax, endedMax, timeouts);
        } catch (IllegalArgumentException e) {
            transfer.problems().add(String.valueOf(e.getMessage()));
            return null;
        }
    }

    private static TransferLimits.Credit credit(ConfigReader credit) {
        return new TransferLimits.Credit(
                credit.integer("window-pieces", 1, TransferLimits.Credit.WINDOW_PIECES_MAX),
                credit.integer("in-flight-pieces-max", 1, 1 << 16));
    }

    private static TransferLimits.@Nullable MemoryLimits capacity(ConfigReader capacity) {
        int problemsBefore = capacity.problems().count();
        long bytesMax = capacity.size("bytes-max", 1, TIB);
        long bytesPerPeerMax = capacity.valueOf(BYTES_PER_PEER_KEY) == null
                ? Math.max(DEFAULT_MESSAGE_BYTES_MIN, Math.min(DEFAULT_MESSAGE_BYTES, bytesMax))
                : capacity.size(BYTES_PER_PEER_KEY, 1, TIB);
        int transfersMax = capacity.integer("transfers-max", 1, 1 << 20);
        int transfersPerPeerMax = capacity.integer("transfers-per-peer-max", 1, 1 << 20);
        if (bytesMax < bytesPerPeerMax) {
            capacity.reject("bytes-max", "at least " + capacity.pathOf(BYTES_PER_PEER_KEY));
        }
        if (transfersMax < transfersPerPeerMax) {
            capacity.reject("transfers-max", "at least " + capacity.pathOf("transfers-per-peer-max"));
        }
        return capacity.problems().count() > problemsBefore
                ? null
                : new TransferLimits.MemoryLimits(bytesMax, bytesPerPeerMax, transfersMax, transfersPerPeerMax);
    }

    private static TransferLimits.@Nullable Timeouts timeouts(ConfigReader timeoutConfig) {
        int problemsBefore = timeoutConfig.problems().count();
        long resendMillis = timeoutConfig.millis("resend-interval", 1, MINUTE);
        int attemptsMax = timeoutConfig.integer("attempts-max", 1, 1_000);
        long lifetimeMaxMillis = timeoutConfig.millis("lifetime-max", 1, HOUR);
        long silenceMillis = timeoutConfig.millis("silence-timeout", 1, HOUR);
        if (lifetimeMaxMillis < resendMillis) {
            timeoutConfig.reject("lifetime-max", "at least " + timeoutConfig.pathOf("resend-interval"));
        }
        // Resends back off up to `BACKOFF_MAX` intervals. The timeout must cover two of the longest pauses.
        if (silenceMillis < 2 * TransferLimits.Timeouts.BACKOFF_MAX * resendMillis) {
            timeoutConfig.reject("silence-timeout", "at least 16 times " + timeoutConfig.pathOf("resend-interval"));
        }
        return timeoutConfig.problems().count() > problemsBefore
                ? null
                : new TransferLimits.Timeouts(resendMillis, attemptsMax, lifetimeMaxMillis, silenceMillis);
    }
}
