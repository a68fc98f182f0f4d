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

/// Writes who was refused, and who changed users, to the logger `murmur.audit`, and counts refusals. Thread-safe.
///
/// An address gets some lines a second. Its other refusals are counted, and the next line says how many they
/// were.
public final class Audit {

    /// Why somebody was refused.
    public enum Reason {
        /// No encrypted connection came about.
        TLS,
        /// The client has not logged in.
        LOGIN,
        /// Name or password were wrong, or the user is off.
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
    private static final int ADDRESSES_MAX = 1_000;
    private static final int CHARACTERS_MAX = 128;

    private static final class Window {
        private long second;
        private int lines;
        private long leftOut;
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

    /// Refusals since the start, by reason in lower case.
    public Map<String, LongSupplier> counts() {
        Map<String, LongSupplier> named = new TreeMap<>();
        counts.forEach((reason, count) -> named.put(reason.name().toLowerCase(Locale.ROOT), count::sum));
        return named;
    }

    /// Refusals for one reason since the start.
    public long count(Reason reason) {
        return Objects.requireNonNull(counts.get(reason)).sum();
    }

    /// Notes a refusal.
    ///
    /// @param user the name that the client gave
    /// @param address of the client, as `host:port`
    /// @param what the command, key or route
    public void refused(Reason reason, String user, String address, String what) {
        Objects.requireNonNull(counts.get(reason)).increment();
        long leftOut = leftOut(address.substring(0, Math.max(0, address.lastIndexOf(':'))));
        if (leftOut >= 0) {
            LOG.warn(
                    "Refused {} at {}: {} ({}){}",
                    shown(user),
                    address,
                    shown(what),
                    reason,
                    leftOut == 0 ? "" : "; " + leftOut + " more from there since the last line");
        }
    }

    /// Notes that no encrypted connection came about.
    public void refusedHandshake(InetSocketAddress client, String why) {
        refused(Reason.TLS, "-", client.getAddress().getHostAddress() + ":" + client.getPort(), why);
    }

    /// How many refusals of this address have no line yet; -1 if this one gets none, either.
    private synchronized long leftOut(String host) {
        if (windows.size() >= ADDRESSES_MAX && !windows.containsKey(host)) {
            windows.remove(windows.keySet().iterator().next());
        }
        Window window = windows.computeIfAbsent(host, _ -> new Window());
        long second = clock.millis() / 1_000;
        if (window.second != second) {
            window.second = second;
            window.lines = 0;
        }
        if (window.lines++ >= LINES_PER_SECOND) {
            window.leftOut++;
            return -1;
        }
        long leftOut = window.leftOut;
        window.leftOut = 0;
        return leftOut;
    }

    /// Notes that `user` has changed users.
    ///
    /// @param what the change, without passwords
    public void changed(String user, String address, String what) {
        LOG.info("{} at {}: {}", shown(user), address, shown(what));
    }

    /// Text of a client on one line, so that it cannot look like another entry.
    private static String shown(String text) {
        StringBuilder line = new StringBuilder("'");
        for (char letter :
                text.substring(0, Math.min(text.length(), CHARACTERS_MAX)).toCharArray()) {
            boolean isPlain = letter >= ' ' && letter <= '~' && letter != '\'' && letter != '\\';
            line.append(isPlain ? String.valueOf(letter) : String.format("\\u%04x", (int) letter));
        }
        return line.append(text.length() > CHARACTERS_MAX ? "...'" : "'").toString();
    }
}
