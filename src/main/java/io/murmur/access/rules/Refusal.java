package io.murmur.access.rules;

/// Why a user may not do something.
///
/// @param object the command, in lower case, the key or the channel
/// @param sentence names what is missing
public record Refusal(Reason reason, String object, String sentence) {

    /// What the user lacks.
    public enum Reason {
        COMMAND,
        KEY,
        CHANNEL
    }
}
