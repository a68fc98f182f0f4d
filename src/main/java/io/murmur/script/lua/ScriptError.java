package io.murmur.script.lua;

/// An error of Lua: the only exception that `pcall` catches.
public final class ScriptError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private transient Object value;
    private boolean lacksPosition;
    private boolean isOfOperation;
    private String position = "";

    /// An error whose message gets the source and the line in front when it reaches a function written in Lua.
    public ScriptError(String message) {
        this(message, true);
    }

    private ScriptError(Object value, boolean lacksPosition) {
        super(null, null, false, false);
        this.value = value;
        this.lacksPosition = lacksPosition;
    }

    /// An error with exactly this value.
    public static ScriptError of(Object value) {
        return new ScriptError(value, false);
    }

    /// An error of an operator. As in Lua, its message gets no position if a [Builtin] has applied the operator.
    static ScriptError ofOperation(String message) {
        ScriptError error = new ScriptError(message);
        error.isOfOperation = true;
        return error;
    }

    public Object value() {
        return value;
    }

    /// Source and line where it was raised; empty if no function written in Lua was running.
    public String position() {
        return position;
    }

    void leaveBuiltin() {
        lacksPosition &= !isOfOperation;
    }

    void locate(Frame frame) {
        if (position.isEmpty()) {
            position = frame.position();
        }
        if (lacksPosition) {
            value = position + ": " + value;
            lacksPosition = false;
        }
    }
}
