package io.murmur.resp;

import java.util.Arrays;
import java.util.function.LongConsumer;

/// A glob-style pattern as in Redis: `*`, `?`, `[a-z]`, `[^a]`, and `\` to escape a character. Immutable.
///
/// For any pattern, matching takes at most (length of the pattern) x (length of the text) steps.
public final class GlobPattern {

    private static final int STEPS_PER_REPORT = 1 << 10;

    private final byte[] pattern;

    /// Uses `pattern` without copying it. The caller must not change the array afterwards.
    public GlobPattern(byte[] pattern) {
        this.pattern = pattern;
    }

    /// Returns whether the pattern matches all of `text`.
    public boolean matches(byte[] text) {
        return matches(text, _ -> {});
    }

    /// Returns whether the pattern matches all of `text`, and lets the caller limit the work.
    ///
    /// After a mismatch, the algorithm backtracks only to the last `*`. Every earlier `*` has already matched the
    /// shortest text that works.
    ///
    /// @param onSteps receives the number of steps periodically during a long match, and may abort the match by
    ///     throwing an exception
    public boolean matches(byte[] text, LongConsumer onSteps) {
        long steps = 0;
        int patternIndex = 0;
        int textIndex = 0;
        int lastStarIndex = -1;
        int backtrackTextIndex = 0;
        while (textIndex < text.length) {
            // A character class costs as many steps as it is long.
            steps += patternIndex < pattern.length && pattern[patternIndex] == '['
                    ? classEnd(patternIndex) - patternIndex
                    : 1;
            if (steps >= STEPS_PER_REPORT) {
                onSteps.accept(steps);
                steps = 0;
            }
            if (patternIndex < pattern.length && pattern[patternIndex] == '*') {
                lastStarIndex = patternIndex++;
                backtrackTextIndex = textIndex;
            } else if (patternIndex < pattern.length && matchesToken(patternIndex, text[textIndex])) {
                patternIndex = tokenEnd(patternIndex);
                textIndex++;
            } else if (lastStarIndex >= 0) {
                // Backtrack: let the last star match one more character, and retry the pattern after it.
                patternIndex = lastStarIndex + 1;
                textIndex = ++backtrackTextIndex;
            } else {
                return false;
            }
        }
        // The text is used up. Trailing stars match the empty text.
        while (patternIndex < pattern.length && pattern[patternIndex] == '*') {
            patternIndex++;
            steps++;
        }
        if (steps >= STEPS_PER_REPORT) {
            onSteps.accept(steps);
        }
        return patternIndex == pattern.length;
    }

    /// Returns the literal prefix of the pattern. Every matching text begins with it.
    public byte[] prefix() {
        int end = 0;
        while (end < pattern.length && "*?[\\".indexOf(pattern[end]) < 0) {
            end++;
        }
        return Arrays.copyOf(pattern, end);
    }

    private boolean matchesToken(int patternIndex, byte character) {
        return switch (pattern[patternIndex]) {
            case '?' -> true;
            case '[' -> matchesClass(patternIndex, character);
            // A backslash at the end of the pattern matches itself.
            case '\\' -> pattern[patternIndex + 1 < pattern.length ? patternIndex + 1 : patternIndex] == character;
            default -> pattern[patternIndex] == character;
        };
    }

    private int tokenEnd(int patternIndex) {
        return switch (pattern[patternIndex]) {
            case '[' -> classEnd(patternIndex);
            case '\\' -> Math.min(patternIndex + 2, pattern.length);
            default -> patternIndex + 1;
        };
    }

    /// Returns the position after the character class that begins at `patternIndex`. An unclosed class extends to the
    /// end of the pattern.
    private int classEnd(int patternIndex) {
        int index = patternIndex + 1;
        while (index < pattern.length && pattern[index] != ']') {
            index += pattern[index] == '\\' && index + 1 < pattern.length ? 2 : 1;
        }
        return Math.min(index + 1, pattern.length);
    }

    private boolean matchesClass(int patternIndex, byte character) {
        int index = patternIndex + 1;
        boolean negated = index < pattern.length && pattern[index] == '^';
        index += negated ? 1 : 0;
        boolean found = false;
        while (index < pattern.length && pattern[index] != ']') {
            if (pattern[index] == '\\' && index + 1 < pattern.length) {
                found |= pattern[index + 1] == character;
                index += 2;
            } else if (index + 2 < pattern.length && pattern[index + 1] == '-') {
                int low = Math.min(pattern[index] & 0xFF, pattern[index + 2] & 0xFF);
                int high = Math.max(pattern[index] & 0xFF, pattern[index + 2] & 0xFF);
                found |= (character & 0xFF) >= low && (character & 0xFF) <= high;
                index += 3;
            } else {
                found |= pattern[index] == character;
                index++;
            }
        }
        return found != negated;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof GlobPattern that && Arrays.equals(pattern, that.pattern);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(pattern);
    }
}
