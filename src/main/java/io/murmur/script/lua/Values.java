package io.murmur.script.lua;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Helper methods for Lua values. A Lua value is represented as [#NIL], `Boolean`, `Double`, `String` (one character
/// per byte), [Table], [Callable] or [#JSON_NULL].
public final class Values {
    public static final Object NIL = Constant.NIL;
    /// The value `cjson.null`, which is the only userdata value.
    public static final Object JSON_NULL = Constant.JSON_NULL;
    /// The maximum number of arguments or results of a call, as in Redis.
    public static final int COUNT_MAX = 8_000;

    enum Constant {
        NIL,
        JSON_NULL
    }

    private Values() {}

    /// Returns an array of values, for use as the arguments or results of a call.
    public static Object[] of(Object... values) {
        return values;
    }

    /// Returns the value at `index`, or nil if the array is shorter.
    public static Object at(Object[] values, int index) {
        return index < values.length ? values[index] : NIL;
    }

    public static Object[] prepend(Object first, Object[] rest) {
        Object[] all = new Object[rest.length + 1];
        all[0] = first;
        System.arraycopy(rest, 0, all, 1, rest.length);
        return all;
    }

    public static boolean isNil(Object value) {
        return value == Constant.NIL;
    }

    /// Returns whether Lua treats a value as true. Only nil and false are not.
    public static boolean isTrue(Object value) {
        return value instanceof Boolean flag ? flag : !isNil(value);
    }

    /// Compares two values for equality, without metamethods.
    public static boolean areEqual(Object left, Object right, Budget budget) {
        if (left instanceof Double number) {
            return right instanceof Double other && number.doubleValue() == other.doubleValue();
        }
        if (left instanceof String text && right instanceof String other) {
            budget.chargeScan(Math.min(text.length(), other.length()));
            return text.equals(other);
        }
        return left.equals(right);
    }

    public static String typeOf(Object value) {
        return switch (value) {
            case String _ -> "string";
            case Double _ -> "number";
            case Table _ -> "table";
            case Boolean _ -> "boolean";
            case Callable _ -> "function";
            default -> isNil(value) ? "nil" : "userdata";
        };
    }

    /// Returns a string unchanged, and converts a number to a string. Returns null for other values.
    public static @Nullable String asText(Object value, Budget budget) {
        if (value instanceof Double number) {
            return budget.chargeString(Numbers.formatGeneral(number, Numbers.DIGITS, budget));
        }
        return value instanceof String text ? text : null;
    }

    /// Returns a number unchanged, and parses a string as a number. Returns null if the value cannot be converted.
    public static @Nullable Double asNumber(Object value, Budget budget) {
        if (value instanceof Double number) {
            return number;
        }
        return value instanceof String text ? Numbers.parse(text, budget) : null;
    }

    public static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
