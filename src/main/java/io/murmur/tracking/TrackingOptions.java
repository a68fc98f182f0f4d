package io.murmur.tracking;

import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.List;

/// The options of `CLIENT TRACKING ON`.
///
/// @param redirect the id of the connection that gets the invalidations; 0 for the same one
/// @param skipsOwnWrites `NOLOOP`
/// @param prefixes at least one in broadcast mode, none in the others
public record TrackingOptions(Mode mode, long redirect, boolean skipsOwnWrites, List<Value> prefixes) {

    /// Which keys are tracked.
    public enum Mode {
        /// All that the connection reads.
        DEFAULT,
        /// Those that it reads after `CLIENT CACHING YES`.
        OPTIN,
        /// Those that it reads, except after `CLIENT CACHING NO`.
        OPTOUT,
        /// All with one of its prefixes.
        BCAST
    }

    public TrackingOptions {
        prefixes = List.copyOf(prefixes);
    }

    /// Whether a name begins with a prefix.
    public static boolean startsWith(Value name, Value prefix) {
        int length = prefix.length();
        return name.length() >= length && Arrays.equals(name.bytes(), 0, length, prefix.bytes(), 0, length);
    }

    boolean hasPrefixOf(Value name) {
        return prefixes.stream().anyMatch(prefix -> startsWith(name, prefix));
    }
}
