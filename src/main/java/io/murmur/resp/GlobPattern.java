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
    /// @param work receives the number of steps periodically during a long match, and may abort the match by
    ///     throwing an exception
    public boolean matches(byte[] text, LongConsumer work) {
        long steps = 0;
        int at = 0;
        int textAt = 0;
        int starAt = -1;
        int starTextAt = 0;
        while (textAt < text.length) {
            // A character class costs as many steps as it is long.
            steps += at < pattern.length && pattern[at] == '[' ? classEnd(at) - at : 1;
            if (steps >= STEPS_PER_REPORT) {
                work.accept(steps);
                steps = 0;
            }
            if (at < pattern.length && pattern[at] == '*') {
                starAt = at++;
                starTextAt = textAt;
            } else if (at < pattern.length && matchesToken(at, text[textAt])) {
                at = tokenEnd(at);
                textAt++;
            } else if (starAt >= 0) {
                // Backtrack: let the last star match one more character, and retry the pattern after it.
                at = starAt + 1;
                textAt = ++starTextAt;
            } else {
                return false;
            }
        }
        // The text is used up. Trailing stars match the empty text.
        while (at < pattern.length && pattern[at] == '*') {
            at++;
            steps++;
        }
        if (steps >= STEPS_PER_REPORT) {
            work.accept(steps);
        }
        return at == pattern.length;
    }

    /// Returns the literal prefix of the pattern. Every matching text begins with it.
    public byte[] prefix() {
        int end = 0;
        while (end < pattern.length && "*?[\\".indexOf(pattern[end]) < 0) {
            end++;
        }
        return Arrays.copyOf(pattern, end);
    }

    private boolean matchesToken(int at, byte letter) {
        return switch (pattern[at]) {
            case '?' -> true;
            case '[' -> matchesClass(at, letter);
            // A backslash at the end of the pattern matches itself.
            case '\\' -> pattern[at + 1 < pattern.length ? at + 1 : at] == letter;
            default -> pattern[at] == letter;
        };
    }

    private int tokenEnd(int at) {
        return switch (pattern[at]) {
            case '[' -> classEnd(at);
            case '\\' -> Math.min(at + 2, pattern.length);
            default -> at + 1;
        };
    }

    /// Returns the position after the character class that begins at `at`. An unclosed class extends to the end of
    /// the pattern.
    private int classEnd(int at) {
        int next = at + 1;
        while (next < pattern.length && pattern[next] != ']') {
            next += pattern[next] == '\\' && next + 1 < pattern.length ? 2 : 1;
        }
        return Math.min(next + 1, pattern.length);
    }

    private boolean matchesClass(int at, byte letter) {
        int next = at + 1;
        boolean negated = next < pattern.length && pattern[next] == '^';
        next += negated ? 1 : 0;
        boolean found = false;
        while (next < pattern.length && pattern[next] != ']') {
            if (pattern[next] == '\\' && next + 1 < pattern.length) {
                found |= pattern[next + 1] == letter;
                next += 2;
            } else if (next + 2 < pattern.length && pattern[next + 1] == '-') {
                int low = Math.min(pattern[next] & 0xFF, pattern[next + 2] & 0xFF);
                int high = Math.max(pattern[next] & 0xFF, pattern[next + 2] & 0xFF);
                found |= (letter & 0xFF) >= low && (letter & 0xFF) <= high;
                next += 3;
            } else {
                found |= pattern[next] == letter;
                next++;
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
