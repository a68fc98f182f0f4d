package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/// Extracts how long a blocking command, such as `BLPOP`, asks the node to wait. The client adds this time to its own
/// timeout.
final class BlockingTime {
    /// A duration that stands for "no limit", but does not overflow when it is added to a time.
    static final long FOREVER_NANOS = Long.MAX_VALUE / 4;

    private BlockingTime() {}

    /// Returns the command's blocking time. Returns 0 for a malformed command, which the node rejects immediately.
    static long nanosOf(Command command) {
        List<String> arguments = command.words().stream()
                .map(argument -> new String(argument, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT))
                .toList();
        String name = command.name();
        boolean isStream = name.startsWith("XREAD");
        // The timeout follows BLOCK in XREAD and XREADGROUP, comes first in BLMPOP and BZMPOP, and is last otherwise.
        int timeoutIndex = isStream ? command.blockOptionIndex() + 1 : name.endsWith("MPOP") ? 1 : arguments.size() - 1;
        if (timeoutIndex >= arguments.size() || !arguments.get(timeoutIndex).matches("[0-9]*\\.?[0-9]+(E-?[0-9]+)?")) {
            return 0;
        }
        // Stream commands and WAIT take milliseconds. All others take seconds.
        double nanos =
                Double.parseDouble(arguments.get(timeoutIndex)) * (isStream || name.startsWith("WAIT") ? 1e6 : 1e9);
        return nanos == 0 ? FOREVER_NANOS : Math.min((long) nanos, FOREVER_NANOS);
    }
}
