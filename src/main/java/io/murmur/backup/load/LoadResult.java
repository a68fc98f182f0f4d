package io.murmur.backup.load;

import java.util.List;

/// What a [KeyLoader] has done with the keys that it was given.
///
/// @param loaded keys that were written
/// @param existed keys that were left alone because they exist
/// @param expired keys whose expiry time had passed
/// @param refused keys that the cluster did not take
/// @param withoutSiblings loaded keys that lost their siblings, because their namespace has a leader
/// @param bytes the size of the loaded payloads
/// @param refusals the first hundred refused keys
public record LoadResult(
        long loaded,
        long existed,
        long expired,
        long refused,
        long withoutSiblings,
        long bytes,
        List<Refusal> refusals) {

    /// A key that was not loaded, and why.
    public record Refusal(String key, String reason) {

        /// The key and the reason, as a line for a terminal.
        public String printable() {
            return KeyNames.printable(key) + ": " + KeyNames.masked(reason);
        }
    }

    public LoadResult {
        refusals = List.copyOf(refusals);
    }

    /// The number of keys, whatever became of them.
    public long keys() {
        return loaded + existed + expired + refused;
    }
}
