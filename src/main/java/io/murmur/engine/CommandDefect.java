package io.murmur.engine;

import io.murmur.resp.Reply;

/// A command has failed in a way that nobody foresaw. It may have changed a part of what it should; nothing of that
/// may be kept.
public final class CommandDefect extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final String TOLD = "internal error, nothing was done: ";

    public CommandDefect(String command, RuntimeException cause) {
        super("could not carry out a " + command + ": " + cause, cause);
    }

    public Reply reply() {
        return Reply.error(TOLD + getMessage());
    }

    /// Whether an error is the [#reply] of a defect.
    public static boolean caused(Reply.Failure failure) {
        return failure.sentence().startsWith(TOLD);
    }
}
