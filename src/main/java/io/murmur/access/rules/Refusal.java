package io.murmur.access.rules;

/// The reason why a user may not execute a request.
///
/// @param object the denied command (in lower case), key or channel
/// @param message an error message that names the missing permission
public record Refusal(Reason reason, String object, String message) {

    /// The kind of permission that the user lacks.
    public enum Reason {
        COMMAND,
        KEY,
        CHANNEL
    }
}
