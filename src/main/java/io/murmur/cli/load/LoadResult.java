package io.murmur.cli.load;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// What a [KeyLoader] has done with the keys that it was given.
///
/// @param loaded keys that were written
/// @param existed keys that were left alone because they exist
/// @param expired keys whose expiry time had passed
/// @param refused keys that the cluster did not take
/// @param withoutSiblings loaded keys that lost their siblings, because their namespace has a leader
/// @param bytes the size of the loaded payloads
/// @param refusals the first hundred refused keys
/// @param possiblyIncomplete the first hundred keys that existed and are so large that they are loaded in pieces; an
///     interrupted load can have left a part of them
public record LoadResult(
        long loaded,
        long existed,
        long expired,
        long refused,
        long withoutSiblings,
        long bytes,
        List<Refusal> refusals,
        List<String> possiblyIncomplete) {

    /// A key that was not loaded, and why.
    public record Refusal(String key, String reason) {

        /// The key and the reason, as a line for a terminal.
        public String printable() {
            return KeyNames.printable(key) + ": " + reason;
        }
    }

    public LoadResult {
        refusals = List.copyOf(refusals);
        possiblyIncomplete = List.copyOf(possiblyIncomplete);
    }

    /// A warning about [#possiblyIncomplete] keys, if there are any.
    public Optional<String> warning() {
        return possiblyIncomplete.isEmpty()
                ? Optional.empty()
                : Optional.of("If an earlier run was interrupted, these large keys can be incomplete; load them with"
                        + " --replace: "
                        + possiblyIncomplete.stream().map(KeyNames::printable).collect(Collectors.joining(", ")));
    }

    /// The number of keys, whatever became of them.
    public long keys() {
        return loaded + existed + expired + refused;
    }
}
