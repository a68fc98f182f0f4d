package io.murmur.load.history;

import org.jspecify.annotations.Nullable;

/// Keys and values as the store receives them. A value starts with its number, followed by padding.
///
/// @param prefix of the keys
/// @param bytes of a value
public record Values(String prefix, int bytes) {

    private static final char END = '.';

    public String key(int number) {
        return prefix + number;
    }

    public String text(long number) {
        String start = Long.toString(number) + END;
        return start + "x".repeat(Math.max(0, bytes - start.length()));
    }

    /// The number in a value that was read.
    public static long number(@Nullable String text) {
        if (text == null) {
            return Event.NOTHING;
        }
        int end = text.indexOf(END);
        boolean digits = end > 0 && text.substring(0, end).chars().allMatch(Character::isDigit) && end < 19;
        return digits ? Long.parseLong(text.substring(0, end)) : Event.FOREIGN;
    }
}
