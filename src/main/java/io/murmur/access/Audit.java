package io.murmur.access;

import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes denied requests and administrative actions to the logger `murmur.audit`, and counts the denials. Thread-safe.
///
/// The denials of each client host are limited to a few log lines per second. Further ones are only counted, and the
/// next line reports their number.
public final class Audit {

    /// The reason why a client was denied.
    public enum Reason {
        /// The TLS handshake failed.
        TLS,
        /// The client has not logged in.
        LOGIN,
        /// The name or the password was wrong, or the user is disabled.
        PASSWORD,
        /// The user may not use the command.
        COMMAND,
        /// The user may not use the key in this way.
        KEY,
        /// The user may not use the channel.
        CHANNEL
    }

    private static final Logger LOG = LoggerFactory.getLogger("murmur.audit");
    private static final int LINES_PER_SECOND = 5;
    private static final int HOSTS_MAX = 1_000;
    private static final int CHARACTERS_MAX = 128;
    private static final int ACTION_CHARACTERS_MAX = 1_000;

    /// The rate limit state of one host: the current second, its logged lines, and the denials that are not yet
    /// reported.
    private static final class Window {
        private long second;
        private int lines;
        private long suppressed;
    }

    private final InstantSource clock;
    private final Map<Reason, LongAdder> counts = new EnumMap<>(Reason.class);
    private final Map<String, Window> windows = new LinkedHashMap<>();

    Audit(InstantSource clock) {
        this.clock = clock;
        for (Reason reason : Reason.values()) {
            counts.put(reason, new LongAdder());
        }
    }

    /// Returns the number of denials since startup, keyed by the reason in lower case.
    public Map<String, LongSupplier> counts() {
        Map<String, LongSupplier> countsByName = new TreeMap<>();
        counts.forEach((reason, count) -> countsByName.put(reason.name().toLowerCase(Locale.ROOT), count::sum));
        return countsByName;
    }

    /// Returns the number of denials for one reason since startup.
    public long count(Reason reason) {
        return Objects.requireNonNull(counts.get(reason)).sum();
    }

    /// Counts and logs a denial.
    ///
    /// @param user the user name, which must not be a password ([Users#nameForLog])
    /// @param address the client's address, as `host:port`
    /// @param description the command, key or HTTP route that was denied
    public void recordDenial(Reason reason, String user, String address, String description) {
        Objects.requireNonNull(counts.get(reason)).increment();
        long suppressed = suppressed(hostOf(address));
        if (suppressed >= 0) {
            LOG.warn(
                    "Refused {} at {}: {} ({}){}",
                    quote(user, CHARACTERS_MAX),
                    address,
                    quote(description, CHARACTERS_MAX),
                    reason,
                    describeSuppressed(suppressed));
        }
    }

    private static String hostOf(String address) {
        return address.substring(0, Math.max(0, address.lastIndexOf(':')));
    }

    private static String describeSuppressed(long count) {
        return count == 0 ? "" : "; " + count + " more from there since the last line";
    }

    /// Counts and logs a failed TLS handshake.
    public void recordFailedHandshake(InetSocketAddress client, String description) {
        recordDenial(Reason.TLS, "-", client.getAddress().getHostAddress() + ":" + client.getPort(), description);
    }

    /// Applies the rate limit. Returns -1 if this line must not be logged. Otherwise returns the number of
    /// lines that were suppressed since the host's last line.
    private synchronized long suppressed(String host) {
        // Forget the host that was seen first, to bound the memory.
        if (windows.size() >= HOSTS_MAX && !windows.containsKey(host)) {
            windows.remove(windows.keySet().iterator().next());
        }
        Window window = windows.computeIfAbsent(host, _ -> new Window());
        long second = clock.millis() / 1_000;
        if (window.second != second) {
            window.second = second;
            window.lines = 0;
        }
        if (window.lines++ >= LINES_PER_SECOND) {
            window.suppressed++;
            return -1;
        }
        long suppressed = window.suppressed;
        window.suppressed = 0;
        return suppressed;
    }

    /// Logs an action of `user`, such as a change of a user, a flush or a plan.
    ///
    /// @param description a description of the action, without passwords
    public void recordAction(String user, String address, String description) {
        logAction(user, address, description, 0);
    }

    /// Logs an action that a program may repeat many times per second. It has a rate limit like that of denials.
    public void recordFrequentAction(String user, String address, String description) {
        // The suffix keeps this limit apart from that of the host's denials.
        long suppressed = suppressed(hostOf(address) + " actions");
        if (suppressed >= 0) {
            logAction(user, address, description, suppressed);
        }
    }

    private static void logAction(String user, String address, String description, long suppressed) {
        LOG.info(
                "{} at {}: {}{}",
                quote(user, CHARACTERS_MAX),
                address,
                quote(description, ACTION_CHARACTERS_MAX),
                describeSuppressed(suppressed));
    }

    /// Quotes, escapes and truncates text from a client, so that it cannot forge a log entry.
    private static String quote(String text, int lengthMax) {
        StringBuilder line = new StringBuilder("'");
        for (char character :
                text.substring(0, Math.min(text.length(), lengthMax)).toCharArray()) {
            boolean isPlain = character >= ' ' && character <= '~' && character != '\'' && character != '\\';
            line.append(isPlain ? String.valueOf(character) : String.format("\\u%04x", (int) character));
        }
        return line.append(text.length() > lengthMax ? "...'" : "'").toString();
    }
}
