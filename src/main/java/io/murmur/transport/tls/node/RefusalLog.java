package io.murmur.transport.tls.node;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts rejected connections between nodes, and logs each distinct message at most once an hour. Thread-safe.
final class RefusalLog {

    /// The reason why a connection was rejected.
    enum Reason {
        /// The peer's certificate has expired, or does not belong to a node of this cluster.
        CERTIFICATE,
        /// The peer did not use TLS, presented no certificate, or rejected this node's certificate.
        HANDSHAKE
    }

    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final long LOG_INTERVAL_NANOS = Duration.ofHours(1).toNanos();
    private static final int REMEMBERED_MESSAGES_MAX = 1_000;
    private static final int CHARACTERS_MAX = 1_000;

    private final Map<Reason, LongAdder> counts =
            Arrays.stream(Reason.values()).collect(Collectors.toMap(reason -> reason, _ -> new LongAdder()));
    /// The monotonic time at which each message was last logged.
    private final SequencedMap<String, Long> lastLoggedNanos = new LinkedHashMap<>();

    /// Counts a rejection, and logs it unless the same message was logged recently.
    ///
    /// @param message a message that names the peer and says what to do. It is sanitized, because it may contain
    ///     text from the peer
    void add(Reason reason, String message) {
        Objects.requireNonNull(counts.get(reason)).increment();
        if (shouldLog(message)) {
            LOG.warn(
                    "{}",
                    message.substring(0, Math.min(message.length(), CHARACTERS_MAX))
                            .replaceAll("\\p{Cntrl}", "?"));
        }
    }

    private synchronized boolean shouldLog(String message) {
        long nowNanos = System.nanoTime();
        Long previousNanos = lastLoggedNanos.get(message);
        if (previousNanos != null && nowNanos - previousNanos < LOG_INTERVAL_NANOS) {
            return false;
        }
        if (lastLoggedNanos.size() == REMEMBERED_MESSAGES_MAX) {
            lastLoggedNanos.pollFirstEntry();
        }
        lastLoggedNanos.put(message, nowNanos);
        return true;
    }

    /// Returns the number of rejected connections for each reason.
    Map<String, LongSupplier> counters() {
        return counts.entrySet().stream()
                .collect(Collectors.toMap(
                        entry -> entry.getKey().name().toLowerCase(Locale.ROOT), entry -> entry.getValue()::sum));
    }
}
