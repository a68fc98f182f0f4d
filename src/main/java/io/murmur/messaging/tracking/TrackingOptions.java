package io.murmur.messaging.tracking;

import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.List;

/// The options of `CLIENT TRACKING ON`.
///
/// @param redirect the id of the connection that receives the invalidations, or 0 for the tracking connection itself
/// @param skipsOwnWrites whether `NOLOOP` was given
/// @param prefixes the tracked prefixes: at least one in broadcast mode, and none in other modes
public record TrackingOptions(Mode mode, long redirect, boolean skipsOwnWrites, List<Value> prefixes) {

    /// Which keys are tracked.
    public enum Mode {
        /// All keys that the connection reads.
        DEFAULT,
        /// The keys that the connection reads right after `CLIENT CACHING YES`.
        OPTIN,
        /// The keys that the connection reads, except right after `CLIENT CACHING NO`.
        OPTOUT,
        /// All keys that begin with one of the connection's prefixes.
        BCAST
    }

    public TrackingOptions {
        prefixes = List.copyOf(prefixes);
    }

    /// Returns whether `name` begins with `prefix`.
    public static boolean startsWith(Value name, Value prefix) {
        int length = prefix.length();
        return name.length() >= length && Arrays.equals(name.bytes(), 0, length, prefix.bytes(), 0, length);
    }

    boolean hasPrefixOf(Value name) {
        return prefixes.stream().anyMatch(prefix -> startsWith(name, prefix));
    }
}
