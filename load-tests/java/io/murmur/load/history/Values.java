package io.murmur.load.history;

import org.jspecify.annotations.Nullable;

/// Converts key and value numbers to the strings that the store receives. A value consists of its number and padding.
///
/// @param prefix the prefix of the keys
/// @param bytes the size of a value
public record Values(String prefix, int bytes) {

    private static final char END = '.';

    public String key(int number) {
        return prefix + number;
    }

    public String text(long number) {
        String start = Long.toString(number) + END;
        return start + "x".repeat(Math.max(0, bytes - start.length()));
    }

    /// Returns the number in a value that was read.
    public static long number(@Nullable String text) {
        if (text == null) {
            return Event.NOTHING;
        }
        int end = text.indexOf(END);
        boolean digits = end > 0 && text.substring(0, end).chars().allMatch(Character::isDigit) && end < 19;
        return digits ? Long.parseLong(text.substring(0, end)) : Event.FOREIGN;
    }
}
