package io.murmur.client;

/// Thrown when a script or function has run and has ended with an error, which it has raised or returned on purpose.
///
/// The outcome is known: the script has run once, and the client does not run it again. As in Redis, it keeps the
/// changes that it made before the error. A script that could not start, for example because of a syntax error, causes
/// a [NotExecutedException] instead.
///
/// Earlier releases threw an [OutcomeUnknownException] here. This class extends it, so that existing handlers still
/// work, and still do not repeat a script that may have changed data.
public final class ScriptFailedException extends OutcomeUnknownException {
    private static final long serialVersionUID = 1;

    private final String error;

    ScriptFailedException(String operation, String error, String errorCode) {
        super(operation + " has failed: " + error, errorCode, null);
        this.error = error;
    }

    /// Returns the whole error of the script, which begins with its [code][#errorCode].
    public String error() {
        return error;
    }
}
