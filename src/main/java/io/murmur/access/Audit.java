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

/// Writes denied requests and changes of users to the logger `murmur.audit`, and counts the denials. Thread-safe.
///
/// Each client host is limited to a few log lines per second. Further denials are only counted, and the next line
/// reports their number.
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
    /// @param user the user name that the client gave
    /// @param address the client's address, as `host:port`
    /// @param description the command, key or HTTP route that was denied
    public void recordDenial(Reason reason, String user, String address, String description) {
        Objects.requireNonNull(counts.get(reason)).increment();
        long suppressed = suppressed(address.substring(0, Math.max(0, address.lastIndexOf(':'))));
        if (suppressed >= 0) {
            LOG.warn(
                    "Refused {} at {}: {} ({}){}",
                    quote(user),
                    address,
                    quote(description),
                    reason,
                    suppressed == 0 ? "" : "; " + suppressed + " more from there since the last line");
        }
    }

    /// Counts and logs a failed TLS handshake.
    public void recordFailedHandshake(InetSocketAddress client, String description) {
        recordDenial(Reason.TLS, "-", client.getAddress().getHostAddress() + ":" + client.getPort(), description);
    }

    /// Applies the rate limit. Returns -1 if this denial must not be logged. Otherwise returns the number of
    /// denials that were suppressed since the host's last line.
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

    /// Logs that `user` has changed a user.
    ///
    /// @param description a description of the change, without passwords
    public void recordChange(String user, String address, String description) {
        LOG.info("{} at {}: {}", quote(user), address, quote(description));
    }

    /// Quotes, escapes and truncates text from a client, so that it cannot forge a log entry.
    private static String quote(String text) {
        StringBuilder line = new StringBuilder("'");
        for (char character :
                text.substring(0, Math.min(text.length(), CHARACTERS_MAX)).toCharArray()) {
            boolean isPlain = character >= ' ' && character <= '~' && character != '\'' && character != '\\';
            line.append(isPlain ? String.valueOf(character) : String.format("\\u%04x", (int) character));
        }
        return line.append(text.length() > CHARACTERS_MAX ? "...'" : "'").toString();
    }
}
