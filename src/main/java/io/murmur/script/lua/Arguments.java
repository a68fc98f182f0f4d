package io.murmur.script.lua;

import java.util.Arrays;

/// The arguments of a call of a [Builtin], indexed from 0. The accessors apply Lua's type checks and conversions.
public final class Arguments {
    private final Interpreter lua;
    private final String function;
    private final Object[] values;

    Arguments(Interpreter lua, String function, Object[] values) {
        this.lua = lua;
        this.function = function;
        this.values = values;
    }

    public Interpreter lua() {
        return lua;
    }

    public Budget budget() {
        return lua.budget();
    }

    public int size() {
        return values.length;
    }

    /// Returns an argument, or nil if it is missing.
    public Object at(int index) {
        return Values.at(values, index);
    }

    /// Returns whether an argument is present and not nil.
    public boolean has(int index) {
        return !Values.isNil(at(index));
    }

    public Object[] from(int index) {
        return Arrays.copyOfRange(values, Math.min(index, values.length), values.length);
    }

    /// Returns a required argument of any type.
    public Object required(int index) {
        require(index < values.length, index, "value expected");
        return values[index];
    }

    public String text(int index) {
        String text = Values.asText(at(index), budget());
        if (text == null) {
            throw typeError(index, "string");
        }
        return text;
    }

    public double number(int index) {
        Double number = Values.asNumber(at(index), budget());
        if (number == null) {
            throw typeError(index, "number");
        }
        return number;
    }

    /// Returns an argument as an integer. The fraction is dropped, and the result is clamped to the range of `int`.
    public int integer(int index) {
        return (int) number(index);
    }

    public int integer(int index, int defaultValue) {
        return has(index) ? integer(index) : defaultValue;
    }

    public Table table(int index) {
        if (at(index) instanceof Table table) {
            return table;
        }
        throw typeError(index, "table");
    }

    public Callable function(int index) {
        if (at(index) instanceof Callable callable) {
            return callable;
        }
        throw typeError(index, "function");
    }

    public void require(boolean condition, int index, String problem) {
        if (!condition) {
            throw badArgument(index, problem);
        }
    }

    public ScriptError badArgument(int index, String problem) {
        return new ScriptError("bad argument #" + (index + 1) + " to '" + function + "' (" + problem + ")");
    }

    private ScriptError typeError(int index, String type) {
        return badArgument(
                index, type + " expected, got " + (index < values.length ? Values.typeOf(values[index]) : "no value"));
    }
}
