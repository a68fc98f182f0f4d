package io.murmur.server.http.status;

import io.murmur.machine.trace.Activity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response to `GET /commands`: the hot keys and slow commands of one node's clients. Immutable.
///
/// In keys, bytes other than printable ASCII are shown as `\xNN`.
///
/// @param sampledSeconds the length of the period that `hotKeys` covers; 0 if sampling has only just begun
/// @param hotKeys the most used keys, most frequent first
/// @param slowCommands the slow commands, newest first
public record CommandsDocument(
        int format, double sampledSeconds, List<HotKey> hotKeys, List<SlowCommand> slowCommands) {

    /// The format version that this release writes.
    public static final int FORMAT = 1;

    public CommandsDocument {
        hotKeys = List.copyOf(hotKeys);
        slowCommands = List.copyOf(slowCommands);
    }

    /// A key that was the first key of many commands.
    public record HotKey(String key, int database, String namespace, double readsPerSecond, double writesPerSecond) {}

    /// An entry of the slow log.
    ///
    /// @param at the time of the reply, in ISO 8601
    /// @param words the command name and its arguments
    /// @param longestStep the step that took longest, such as "majority at murmur-2"; null if no steps were
    ///     recorded
    public record SlowCommand(
            String at,
            List<String> words,
            String client,
            Activity.Delay delay,
            @Nullable String longestStep) {

        public SlowCommand {
            words = List.copyOf(words);
        }
    }
}
