package io.murmur.engine.keyspace;

import io.murmur.resp.Reply;

/// The answer of a command is an error with another code than `ERR`. The command has changed nothing.
public final class CommandError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String code;

    public CommandError(String code, String sentence) {
        super(sentence, null, false, false);
        this.code = code;
    }

    public static CommandError wrongType() {
        return new CommandError("WRONGTYPE", "Operation against a key holding the wrong kind of value");
    }

    public Reply reply() {
        return new Reply.Failure(code, String.valueOf(getMessage()));
    }
}
