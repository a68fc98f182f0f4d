package io.murmur.client;

import io.murmur.client.data.Script;
import io.murmur.client.internal.typed.Words;
import io.murmur.client.reply.Reply;
import java.util.List;

/// Runs a script by its hash, and sends its source only if the cluster does not have it.
final class Scripts {
    private Scripts() {}

    /// Runs a script, and returns its result.
    ///
    /// @param suffix the end of the commands' names: `_RO` for a script that only reads, and otherwise empty
    static Reply run(Commands commands, String suffix, Script script, List<String> keys, List<?> arguments) {
        try {
            return commands.call(Words.of("EVALSHA" + suffix, script.sha1(), keys.size(), keys, arguments));
        } catch (NotExecutedException refusal) {
            if (!refusal.errorCode().equals("NOSCRIPT")) {
                throw refusal;
            }
            // EVAL also stores the script for later calls.
            return commands.call(Words.of("EVAL" + suffix, script.source(), keys.size(), keys, arguments));
        }
    }
}
