package io.murmur.script.library;

import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.ScriptError;
import java.util.Arrays;

/// Finds the matches of a Lua pattern (reference manual, section 5.4.1) in a text, by backtracking. Each attempt is
/// charged to the [Budget].
final class PatternMatcher {
    private static final int CAPTURES_MAX = 32;
    private static final int FAILED = -1;
    /// The value in [#ends] for a capture that is still open. [#POSITION] marks a position capture, `()`.
    private static final int OPEN = -1;
    private static final int POSITION = -2;

    private final String text;
    private final String pattern;
    private final boolean isAnchored;
    private final Budget budget;
    private final int[] starts = new int[CAPTURES_MAX];
    private final int[] ends = new int[CAPTURES_MAX];
    private int captures;
    private int from;
    private int start;
    private int end;

    /// @param mayAnchor whether `^` at the start of the pattern is an anchor
    PatternMatcher(String text, String pattern, boolean mayAnchor, Budget budget) {
        budget.work(8);
        this.text = text;
        this.pattern = pattern;
        this.isAnchored = mayAnchor && pattern.startsWith("^");
        this.budget = budget;
    }

    static boolean isPlain(String pattern) {
        for (int i = 0; i < pattern.length(); i++) {
            if ("^$*+?.([%-".indexOf(pattern.charAt(i)) >= 0) {
                return false;
            }
        }
        return true;
    }

    void skipTo(int at) {
        from = at;
    }

    /// Finds the next match.
    boolean find() {
        while (from <= text.length()) {
            captures = 0;
            start = from;
            end = match(start, isAnchored ? 1 : 0);
            // An anchored pattern is tried only once. After a failed or an empty match, advance by one character.
            from = isAnchored ? Integer.MAX_VALUE : Math.max(end, start + 1);
            if (end != FAILED) {
                return true;
            }
        }
        return false;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }

    String matched() {
        return budget.counted(text.substring(start, end));
    }

    /// Returns a capture by its index, starting at 0. If the pattern has no captures, index 0 is the whole match.
    Object capture(int index) {
        if (index == 0 && captures == 0) {
            return matched();
        }
        if (index >= captures) {
            throw new ScriptError("invalid capture index");
        }
        return switch (ends[index]) {
            case OPEN -> throw new ScriptError("unfinished capture");
            case POSITION -> starts[index] + 1.0;
            default -> budget.counted(text.substring(starts[index], ends[index]));
        };
    }

    Object[] captures(boolean orWholeMatch) {
        Object[] values = new Object[orWholeMatch ? Math.max(1, captures) : captures];
        Arrays.setAll(values, this::capture);
        return values;
    }

    /// Matches the rest of the pattern. Returns the index at which the match ends, or [#FAILED].
    private int match(int at, int item) {
        budget.enter();
        int result = matchItems(at, item);
        budget.leave();
        return result;
    }

    private int matchItems(int firstAt, int firstItem) {
        int at = firstAt;
        int item = firstItem;
        while (at != FAILED && item < pattern.length()) {
            budget.work(1);
            char symbol = pattern.charAt(item);
            char escaped = symbol == '%' ? symbolAt(item + 1) : '\0';
            if (symbol == '(') {
                return openCapture(at, item + 1);
            } else if (symbol == ')') {
                return closeCapture(at, item + 1);
            } else if (symbol == '$' && item + 1 == pattern.length()) {
                return at == text.length() ? at : FAILED;
            } else if (escaped == 'b') {
                at = balanced(at, item + 2);
                item += 4;
            } else if (escaped == 'f') {
                at = isFrontier(at, item + 2) ? at : FAILED;
                item = endOfClass(item + 2);
            } else if (Character.isDigit(escaped)) {
                at = repeatedCapture(at, escaped - '1');
                item += 2;
            } else {
                int classEnd = endOfClass(item);
                char suffix = symbolAt(classEnd);
                if (suffix == '*' || suffix == '+' || suffix == '?' || suffix == '-') {
                    return suffix == '-' ? shortest(at, item, classEnd) : longest(at, item, classEnd);
                }
                at = accepts(at, item, classEnd) ? at + 1 : FAILED;
                item = classEnd;
            }
        }
        return at;
    }

    private char symbolAt(int item) {
        return item < pattern.length() ? pattern.charAt(item) : '\0';
    }

    /// Matches a class with the suffix `*`, `+` or `?`: takes as many characters as possible, and gives them back
    /// one by one until the rest of the pattern matches.
    private int longest(int at, int item, int suffix) {
        int least = pattern.charAt(suffix) == '+' ? 1 : 0;
        int most = pattern.charAt(suffix) == '?' ? 1 : Integer.MAX_VALUE;
        int count = 0;
        while (count < most && accepts(at + count, item, suffix)) {
            count++;
        }
        int result = FAILED;
        for (; count >= least && result == FAILED; count--) {
            result = match(at + count, suffix + 1);
        }
        return result;
    }

    /// Matches a class with the suffix `-`: takes as few characters as the rest of the pattern allows.
    private int shortest(int at, int item, int suffix) {
        for (int next = at; ; next++) {
            int result = match(next, suffix + 1);
            if (result != FAILED || !accepts(next, item, suffix)) {
                return result;
            }
        }
    }

    private int openCapture(int at, int item) {
        if (captures == CAPTURES_MAX) {
            throw new ScriptError("too many captures");
        }
        boolean isPosition = symbolAt(item) == ')';
        starts[captures] = at;
        ends[captures++] = isPosition ? POSITION : OPEN;
        int result = match(at, isPosition ? item + 1 : item);
        if (result == FAILED) {
            captures--;
        }
        return result;
    }

    private int closeCapture(int at, int item) {
        int index = captures - 1;
        while (index >= 0 && ends[index] != OPEN) {
            index--;
        }
        if (index < 0) {
            throw new ScriptError("invalid pattern capture");
        }
        ends[index] = at;
        int result = match(at, item);
        if (result == FAILED) {
            ends[index] = OPEN;
        }
        return result;
    }

    private int repeatedCapture(int at, int index) {
        if (index < 0 || index >= captures || ends[index] == OPEN) {
            throw new ScriptError("invalid capture index");
        }
        if (ends[index] == POSITION) {
            return FAILED;
        }
        int length = ends[index] - starts[index];
        budget.scan(length);
        return text.regionMatches(at, text, starts[index], length) ? at + length : FAILED;
    }

    /// Matches `%bxy`, which is a text that starts with x and ends with the y that balances it.
    private int balanced(int at, int item) {
        if (item + 1 >= pattern.length()) {
            throw new ScriptError("unbalanced pattern");
        }
        if (at == text.length() || text.charAt(at) != pattern.charAt(item)) {
            return FAILED;
        }
        int open = 1;
        int next = at + 1;
        for (; next < text.length() && open > 0; next++) {
            if (text.charAt(next) == pattern.charAt(item + 1)) {
                open--;
            } else if (text.charAt(next) == pattern.charAt(item)) {
                open++;
            }
        }
        budget.work(next - at);
        return open == 0 ? next : FAILED;
    }

    @SuppressWarnings("OrphanedFormatString") // The message names an item of a pattern.
    private boolean isFrontier(int at, int item) {
        if (symbolAt(item) != '[') {
            throw new ScriptError("missing '[' after '%f' in pattern");
        }
        int classEnd = endOfClass(item);
        return !isInSet(at == 0 ? '\0' : text.charAt(at - 1), item, classEnd)
                && isInSet(at == text.length() ? '\0' : text.charAt(at), item, classEnd);
    }

    /// Returns the index after the character class that starts here. A class is one character, an escape such as
    /// `%d`, or a set in brackets.
    private int endOfClass(int item) {
        char symbol = pattern.charAt(item);
        if (symbol == '%' && item + 1 == pattern.length()) {
            throw new ScriptError("malformed pattern (ends with '%')");
        }
        if (symbol != '[') {
            return item + (symbol == '%' ? 2 : 1);
        }
        int next = item + (symbolAt(item + 1) == '^' ? 2 : 1);
        do {
            budget.work(1);
            if (next >= pattern.length()) {
                throw new ScriptError("malformed pattern (missing ']')");
            }
            next += pattern.charAt(next) == '%' ? 2 : 1;
        } while (symbolAt(next) != ']');
        return next + 1;
    }

    private boolean accepts(int at, int item, int classEnd) {
        budget.work(1 + (classEnd - item) / 3);
        if (at >= text.length()) {
            return false;
        }
        char character = text.charAt(at);
        return switch (pattern.charAt(item)) {
            case '.' -> true;
            case '%' -> isInClass(character, pattern.charAt(item + 1));
            case '[' -> isInSet(character, item, classEnd);
            default -> pattern.charAt(item) == character;
        };
    }

    private boolean isInSet(char character, int item, int classEnd) {
        boolean isNegated = pattern.charAt(item + 1) == '^';
        int next = item + (isNegated ? 2 : 1);
        boolean found = false;
        while (!found && next < classEnd - 1) {
            char symbol = pattern.charAt(next++);
            if (symbol == '%') {
                found = isInClass(character, pattern.charAt(next++));
            } else if (pattern.charAt(next) == '-' && next + 2 < classEnd) {
                found = character >= symbol && character <= pattern.charAt(next + 1);
                next += 2;
            } else {
                found = character == symbol;
            }
        }
        return found != isNegated;
    }

    private static boolean isInClass(char character, char name) {
        boolean isAscii = character < 0x80;
        return switch (name) {
            case 'a' -> isAscii && Character.isLetter(character);
            case 'c' -> isAscii && Character.isISOControl(character);
            case 'd' -> Character.isDigit(character);
            case 'l' -> isAscii && Character.isLowerCase(character);
            case 'p' -> character > ' ' && character <= '~' && !Character.isLetterOrDigit(character);
            case 's' -> Numbers.isSpace(character);
            case 'u' -> isAscii && Character.isUpperCase(character);
            case 'w' -> isAscii && Character.isLetterOrDigit(character);
            case 'x' -> Character.digit(character, 16) >= 0;
            case 'z' -> character == 0;
            case 'A', 'C', 'D', 'L', 'P', 'S', 'U', 'W', 'X', 'Z' -> !isInClass(character, Character.toLowerCase(name));
            default -> character == name;
        };
    }
}
