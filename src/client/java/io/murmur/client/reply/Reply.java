package io.murmur.client.reply;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The reply to a command. Immutable.
///
/// Each `as` method converts the reply, and throws an [IllegalStateException] if the reply has an incompatible type.
public final class Reply {

    /// The types of replies.
    public enum Type {
        /// A missing value.
        NULL,

        /// A string of bytes, a status such as `OK`, or a floating-point number.
        STRING,

        /// An integer, or a boolean as 1 or 0.
        INTEGER,

        /// An array or a set.
        LIST,

        /// A map of names to values. When it is read as a list, names and values alternate.
        MAP,

        /// The error of one command within a transaction. Other errors become exceptions.
        ERROR
    }

    /// The null reply, which stands for a missing value.
    public static final Reply NULL = new Reply(Type.NULL, new byte[0], 0, List.of());

    private final Type type;
    private final byte[] bytes;
    private final long number;
    private final List<Reply> elements;

    private Reply(Type type, byte[] bytes, long number, List<Reply> elements) {
        this.type = type;
        this.bytes = bytes;
        this.number = number;
        this.elements = elements;
    }

    /// Creates a string. The caller must not change the array afterwards.
    public static Reply string(byte[] bytes) {
        return new Reply(Type.STRING, bytes, 0, List.of());
    }

    /// Creates a string in UTF-8.
    public static Reply string(String text) {
        return string(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Creates an integer.
    public static Reply integer(long number) {
        return new Reply(Type.INTEGER, NULL.bytes, number, List.of());
    }

    /// Creates a list.
    public static Reply list(List<Reply> elements) {
        return new Reply(Type.LIST, NULL.bytes, 0, List.copyOf(elements));
    }

    /// Creates a map from alternating names and values.
    public static Reply map(List<Reply> namesAndValues) {
        return new Reply(Type.MAP, NULL.bytes, 0, List.copyOf(namesAndValues));
    }

    /// Creates an error, whose first word is its code.
    public static Reply error(String message) {
        return new Reply(Type.ERROR, message.getBytes(StandardCharsets.UTF_8), 0, List.of());
    }

    /// Returns the type of this reply.
    public Type type() {
        return type;
    }

    /// Returns whether this is the null reply.
    public boolean isNull() {
        return type == Type.NULL;
    }

    /// Returns the first word of an error, such as `WRONGTYPE`, or an empty string if this reply is not an error.
    public String errorCode() {
        return type == Type.ERROR ? toString().split(" ", 2)[0] : "";
    }

    /// Returns a string (decoded as UTF-8) or a number as text. Returns null for the null reply.
    public @Nullable String asText() {
        if (type == Type.NULL) {
            return null;
        }
        require(type == Type.STRING || type == Type.INTEGER, "text");
        return toString();
    }

    /// Returns a copy of the bytes of a string, or null for the null reply.
    public byte @Nullable [] asBytes() {
        if (type == Type.NULL) {
            return null;
        }
        require(type == Type.STRING, "string");
        return bytes.clone();
    }

    /// Returns the value of an integer, or of a string that contains an integer.
    public long asLong() {
        require(type == Type.INTEGER || (type == Type.STRING && toString().matches("-?[0-9]+")), "whole number");
        return type == Type.INTEGER ? number : Long.parseLong(toString());
    }

    /// Returns the value as a floating-point number, such as the score of a sorted set member.
    public double asDouble() {
        require(type == Type.INTEGER || type == Type.STRING, "number");
        return Double.parseDouble(toString().replace("inf", "Infinity").replace("nan", "NaN"));
    }

    /// Returns the elements of a list or a map. Returns an empty list for the null reply.
    public List<Reply> asList() {
        require(type == Type.LIST || type == Type.MAP || type == Type.NULL, "list");
        return elements;
    }

    /// Returns the entries of a map, in the order of the reply. Also converts a list of alternating names and values,
    /// and a list of pairs, such as the reply to `ZRANGE` with `WITHSCORES`.
    public Map<String, Reply> asMap() {
        require(type == Type.MAP || type == Type.NULL || type == Type.LIST, "map");
        List<Reply> namesAndValues = type == Type.LIST && elements.stream().allMatch(Reply::isPair)
                ? elements.stream().flatMap(pair -> pair.elements.stream()).toList()
                : elements;
        require(namesAndValues.size() % 2 == 0, "map");
        Map<String, Reply> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.size(); i += 2) {
            Reply name = namesAndValues.get(i);
            require(type == Type.MAP || (name.type != Type.LIST && name.type != Type.MAP), "map");
            map.put(name.toString(), namesAndValues.get(i + 1));
        }
        return map;
    }

    private boolean isPair() {
        return type == Type.LIST && elements.size() == 2;
    }

    /// Returns the value for a name in a map, or the null reply if the map has no such name.
    public Reply get(String name) {
        return asMap().getOrDefault(name, NULL);
    }

    /// Returns the approximate memory size of this reply in bytes.
    public long weight() {
        long weight = 48L + bytes.length;
        for (Reply element : elements) {
            weight += element.weight();
        }
        return weight;
    }

    private void require(boolean isCompatible, String expectedType) {
        if (!isCompatible) {
            throw new IllegalStateException("expected a " + expectedType + " reply, but got "
                    + (type == Type.ERROR ? "the error " + this : "a reply of type " + type));
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Reply that
                && type == that.type
                && number == that.number
                && Arrays.equals(bytes, that.bytes)
                && elements.equals(that.elements);
    }

    @Override
    public int hashCode() {
        return Objects.hash(type, number, Arrays.hashCode(bytes), elements);
    }

    @Override
    public String toString() {
        return switch (type) {
            case NULL -> "(nil)";
            case STRING, ERROR -> new String(bytes, StandardCharsets.UTF_8);
            case INTEGER -> Long.toString(number);
            case LIST -> elements.toString();
            case MAP -> asMap().toString();
        };
    }
}
