package io.murmur.resp;

/// Rejects a command with an error reply, for example because an argument is invalid or a key has the wrong type.
///
/// A command must throw this exception before it changes anything. The code that executes the command catches the
/// exception, and sends [#reply] to the client. For bytes that cannot be decoded, use
/// [io.murmur.bytes.MalformedBytes] instead.
public final class CommandError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String code;

    /// Creates an error with the code `ERR`.
    public CommandError(String message) {
        this("ERR", message);
    }

    /// Creates an error whose reply begins with `code`, such as `BUSYKEY`.
    public CommandError(String code, String message) {
        // No suppression and no stack trace: this error is a normal reply, and must be cheap to create.
        super(message, null, false, false);
        this.code = code;
    }

    public static CommandError wrongType() {
        return new CommandError("WRONGTYPE", "Operation against a key holding the wrong kind of value");
    }

    /// Returns the error for an invalid option of `SCAN` or a similar command, at argument `index`.
    public static CommandError invalidScanOption(Request request, int index) {
        return new CommandError(
                request.is(index, "NOVALUES") ? "NOVALUES option can only be used in HSCAN" : "syntax error");
    }

    public Reply reply() {
        return new Reply.Failure(code, String.valueOf(getMessage()));
    }
}
