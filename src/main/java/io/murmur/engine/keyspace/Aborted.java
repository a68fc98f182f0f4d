package io.murmur.engine.keyspace;

import io.murmur.resp.Reply;

/// A command has passed a limit. Nothing is kept of what it has changed, nor of its transaction or script.
public final class Aborted extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String code;

    public Aborted(String code, String sentence) {
        super(sentence, null, false, false);
        this.code = code;
    }

    /// The command has run for longer than it may.
    public static Aborted afterMillis(int limit) {
        return new Aborted(
                "TOOLARGE",
                "the command has passed its limit of " + limit + " ms (murmur.commands.time-max); nothing was done");
    }

    public Reply reply() {
        return new Reply.Failure(code, String.valueOf(getMessage()));
    }
}
