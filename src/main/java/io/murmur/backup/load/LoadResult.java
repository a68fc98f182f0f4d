package io.murmur.backup.load;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.util.List;

/// The outcome of loading keys with a [KeyLoader].
///
/// @param loaded the number of keys that were written
/// @param existed the number of keys that were skipped because the cluster already had them
/// @param expired the number of keys whose expiry time had passed
/// @param refused the number of keys that the cluster rejected
/// @param withoutSiblings the number of loaded keys that lost their siblings, because only leaderless namespaces keep
///     concurrent values
/// @param bytes the total size of the loaded payloads
/// @param refusals the first hundred rejected keys
public record LoadResult(
        long loaded,
        long existed,
        long expired,
        long refused,
        long withoutSiblings,
        long bytes,
        List<Refusal> refusals) {

    /// A key that the cluster rejected, with the reason.
    public record Refusal(String key, String reason) {

        /// Returns the key and the reason as one line that is safe to print.
        public String printable() {
            return KeyNames.printable(key) + ": " + KeyNames.maskControlCharacters(reason);
        }
    }

    public LoadResult {
        refusals = List.copyOf(refusals);
    }

    /// Returns the total number of keys, regardless of their outcome.
    public long totalKeys() {
        return loaded + existed + expired + refused;
    }

    /// Throws if the cluster has refused a key.
    public void requireAccepted() throws CommandFailed {
        if (refused > 0) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the cluster has refused " + refusals.getFirst().printable());
        }
    }
}
