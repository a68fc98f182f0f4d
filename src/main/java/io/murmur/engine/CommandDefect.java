package io.murmur.engine;

import io.murmur.resp.Reply;

/// Signals that a command threw an unexpected exception, which indicates a bug or corrupt data. The command may have
/// made only some of its changes, so the caller must discard all of them.
public final class CommandDefect extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final String MESSAGE_PREFIX = "internal error, nothing was done: ";

    public CommandDefect(String command, RuntimeException cause) {
        super("could not execute " + command + ": " + cause, cause);
    }

    public Reply reply() {
        return Reply.error(MESSAGE_PREFIX + getMessage());
    }

    /// Returns whether an error reply was created by [#reply].
    public static boolean isDefectReply(Reply.Failure failure) {
        return failure.message().startsWith(MESSAGE_PREFIX);
    }
}
