package io.murmur.script.lua;

/// A Lua error. It is the only exception that `pcall` catches.
public final class ScriptError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private transient Object value;
    private boolean needsPositionPrefix;
    private boolean isOperatorError;
    private String position = "";

    /// Creates an error whose message is prefixed with the source and line when it reaches a function written in
    /// Lua.
    public ScriptError(String message) {
        this(message, true);
    }

    private ScriptError(Object value, boolean needsPositionPrefix) {
        // Scripts may raise errors often, so no stack trace is captured.
        super(null, null, false, false);
        this.value = value;
        this.needsPositionPrefix = needsPositionPrefix;
    }

    /// Creates an error with exactly this value, without a position prefix.
    public static ScriptError of(Object value) {
        return new ScriptError(value, false);
    }

    /// Creates an error of an operator. As in Lua, the message gets no position if a [Builtin] has applied the
    /// operator.
    static ScriptError ofOperator(String message) {
        ScriptError error = new ScriptError(message);
        error.isOperatorError = true;
        return error;
    }

    public Object value() {
        return value;
    }

    /// Returns the source and line at which the error was raised. The result is empty if no function written in Lua
    /// was running.
    public String position() {
        return position;
    }

    /// Called when the error propagates out of a [Builtin]. An operator error then gets no position.
    void leaveBuiltin() {
        needsPositionPrefix &= !isOperatorError;
    }

    /// Called when the error propagates through a function written in Lua. The first such function gives the
    /// position.
    void locate(Frame frame) {
        if (position.isEmpty()) {
            position = frame.position();
        }
        if (needsPositionPrefix) {
            value = position + ": " + value;
            needsPositionPrefix = false;
        }
    }
}
