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
    /// The value in [#captureEnds] for a capture that is still open. [#POSITION] marks a position capture, `()`.
    private static final int OPEN = -1;
    private static final int POSITION = -2;

    private final String text;
    private final String pattern;
    private final boolean isAnchored;
    private final Budget budget;
    private final int[] captureStarts = new int[CAPTURES_MAX];
    private final int[] captureEnds = new int[CAPTURES_MAX];
    private int captures;
    private int searchFrom;
    private int start;
    private int end;

    /// @param mayAnchor whether `^` at the start of the pattern is an anchor
    PatternMatcher(String text, String pattern, boolean mayAnchor, Budget budget) {
        budget.chargeSteps(8);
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

    void skipTo(int textIndex) {
        searchFrom = textIndex;
    }

    /// Finds the next match.
    boolean find() {
        while (searchFrom <= text.length()) {
            captures = 0;
            start = searchFrom;
            end = match(start, isAnchored ? 1 : 0);
            // An anchored pattern is tried only once. After a failed or an empty match, advance by one character.
            searchFrom = isAnchored ? Integer.MAX_VALUE : Math.max(end, start + 1);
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
        return budget.chargeString(text.substring(start, end));
    }

    /// Returns a capture by its index, starting at 0. If the pattern has no captures, index 0 is the whole match.
    Object capture(int index) {
        if (index == 0 && captures == 0) {
            return matched();
        }
        if (index >= captures) {
            throw new ScriptError("invalid capture index");
        }
        return switch (captureEnds[index]) {
            case OPEN -> throw new ScriptError("unfinished capture");
            case POSITION -> captureStarts[index] + 1.0;
            default -> budget.chargeString(text.substring(captureStarts[index], captureEnds[index]));
        };
    }

    Object[] captures(boolean orWholeMatch) {
        Object[] values = new Object[orWholeMatch ? Math.max(1, captures) : captures];
        Arrays.setAll(values, this::capture);
        return values;
    }

    /// Matches the rest of the pattern. Returns the index at which the match ends, or [#FAILED].
    private int match(int textIndex, int patternIndex) {
        budget.enter();
        int result = matchItems(textIndex, patternIndex);
        budget.leave();
        return result;
    }

    private int matchItems(int firstTextIndex, int firstPatternIndex) {
        int textIndex = firstTextIndex;
        int patternIndex = firstPatternIndex;
        while (textIndex != FAILED && patternIndex < pattern.length()) {
            budget.chargeSteps(1);
            char symbol = pattern.charAt(patternIndex);
            char escaped = symbol == '%' ? symbolAt(patternIndex + 1) : '\0';
            if (symbol == '(') {
                return openCapture(textIndex, patternIndex + 1);
            } else if (symbol == ')') {
                return closeCapture(textIndex, patternIndex + 1);
            } else if (symbol == '$' && patternIndex + 1 == pattern.length()) {
                return textIndex == text.length() ? textIndex : FAILED;
            } else if (escaped == 'b') {
                textIndex = matchBalanced(textIndex, patternIndex + 2);
                patternIndex += 4;
            } else if (escaped == 'f') {
                textIndex = isFrontier(textIndex, patternIndex + 2) ? textIndex : FAILED;
                patternIndex = endOfClass(patternIndex + 2);
            } else if (Character.isDigit(escaped)) {
                textIndex = matchBackReference(textIndex, escaped - '1');
                patternIndex += 2;
            } else {
                int classEnd = endOfClass(patternIndex);
                char suffix = symbolAt(classEnd);
                if (suffix == '*' || suffix == '+' || suffix == '?' || suffix == '-') {
                    return suffix == '-'
                            ? matchLazy(textIndex, patternIndex, classEnd)
                            : matchGreedy(textIndex, patternIndex, classEnd);
                }
                textIndex = matchesCharacter(textIndex, patternIndex, classEnd) ? textIndex + 1 : FAILED;
                patternIndex = classEnd;
            }
        }
        return textIndex;
    }

    private char symbolAt(int patternIndex) {
        return patternIndex < pattern.length() ? pattern.charAt(patternIndex) : '\0';
    }

    /// Matches a class with the suffix `*`, `+` or `?`: takes as many characters as possible, and gives them back
    /// one by one until the rest of the pattern matches.
    private int matchGreedy(int textIndex, int patternIndex, int suffix) {
        int countMin = pattern.charAt(suffix) == '+' ? 1 : 0;
        int countMax = pattern.charAt(suffix) == '?' ? 1 : Integer.MAX_VALUE;
        int count = 0;
        while (count < countMax && matchesCharacter(textIndex + count, patternIndex, suffix)) {
            count++;
        }
        int result = FAILED;
        for (; count >= countMin && result == FAILED; count--) {
            result = match(textIndex + count, suffix + 1);
        }
        return result;
    }

    /// Matches a class with the suffix `-`: takes as few characters as the rest of the pattern allows.
    private int matchLazy(int textIndex, int patternIndex, int suffix) {
        for (int next = textIndex; ; next++) {
            int result = match(next, suffix + 1);
            if (result != FAILED || !matchesCharacter(next, patternIndex, suffix)) {
                return result;
            }
        }
    }

    private int openCapture(int textIndex, int patternIndex) {
        if (captures == CAPTURES_MAX) {
            throw new ScriptError("too many captures");
        }
        boolean isPosition = symbolAt(patternIndex) == ')';
        captureStarts[captures] = textIndex;
        captureEnds[captures++] = isPosition ? POSITION : OPEN;
        int result = match(textIndex, isPosition ? patternIndex + 1 : patternIndex);
        if (result == FAILED) {
            captures--;
        }
        return result;
    }

    private int closeCapture(int textIndex, int patternIndex) {
        int index = captures - 1;
        while (index >= 0 && captureEnds[index] != OPEN) {
            index--;
        }
        if (index < 0) {
            throw new ScriptError("invalid pattern capture");
        }
        captureEnds[index] = textIndex;
        int result = match(textIndex, patternIndex);
        if (result == FAILED) {
            captureEnds[index] = OPEN;
        }
        return result;
    }

    private int matchBackReference(int textIndex, int index) {
        if (index < 0 || index >= captures || captureEnds[index] == OPEN) {
            throw new ScriptError("invalid capture index");
        }
        if (captureEnds[index] == POSITION) {
            return FAILED;
        }
        int length = captureEnds[index] - captureStarts[index];
        budget.chargeScan(length);
        return text.regionMatches(textIndex, text, captureStarts[index], length) ? textIndex + length : FAILED;
    }

    /// Matches `%bxy`, which is a text that starts with x and ends with the y that balances it.
    private int matchBalanced(int textIndex, int patternIndex) {
        if (patternIndex + 1 >= pattern.length()) {
            throw new ScriptError("unbalanced pattern");
        }
        if (textIndex == text.length() || text.charAt(textIndex) != pattern.charAt(patternIndex)) {
            return FAILED;
        }
        int nestingDepth = 1;
        int next = textIndex + 1;
        for (; next < text.length() && nestingDepth > 0; next++) {
            if (text.charAt(next) == pattern.charAt(patternIndex + 1)) {
                nestingDepth--;
            } else if (text.charAt(next) == pattern.charAt(patternIndex)) {
                nestingDepth++;
            }
        }
        budget.chargeSteps(next - textIndex);
        return nestingDepth == 0 ? next : FAILED;
    }

    @SuppressWarnings("OrphanedFormatString") // The message names an item of a pattern.
    private boolean isFrontier(int textIndex, int patternIndex) {
        if (symbolAt(patternIndex) != '[') {
            throw new ScriptError("missing '[' after '%f' in pattern");
        }
        int classEnd = endOfClass(patternIndex);
        return !isInSet(textIndex == 0 ? '\0' : text.charAt(textIndex - 1), patternIndex, classEnd)
                && isInSet(textIndex == text.length() ? '\0' : text.charAt(textIndex), patternIndex, classEnd);
    }

    /// Returns the index after the character class that starts here. A class is one character, an escape such as
    /// `%d`, or a set in brackets.
    private int endOfClass(int patternIndex) {
        char symbol = pattern.charAt(patternIndex);
        if (symbol == '%' && patternIndex + 1 == pattern.length()) {
            throw new ScriptError("malformed pattern (ends with '%')");
        }
        if (symbol != '[') {
            return patternIndex + (symbol == '%' ? 2 : 1);
        }
        int next = patternIndex + (symbolAt(patternIndex + 1) == '^' ? 2 : 1);
        do {
            budget.chargeSteps(1);
            if (next >= pattern.length()) {
                throw new ScriptError("malformed pattern (missing ']')");
            }
            next += pattern.charAt(next) == '%' ? 2 : 1;
        } while (symbolAt(next) != ']');
        return next + 1;
    }

    private boolean matchesCharacter(int textIndex, int patternIndex, int classEnd) {
        budget.chargeSteps(1 + (classEnd - patternIndex) / 3);
        if (textIndex >= text.length()) {
            return false;
        }
        char character = text.charAt(textIndex);
        return switch (pattern.charAt(patternIndex)) {
            case '.' -> true;
            case '%' -> isInClass(character, pattern.charAt(patternIndex + 1));
            case '[' -> isInSet(character, patternIndex, classEnd);
            default -> pattern.charAt(patternIndex) == character;
        };
    }

    private boolean isInSet(char character, int patternIndex, int classEnd) {
        boolean isNegated = pattern.charAt(patternIndex + 1) == '^';
        int next = patternIndex + (isNegated ? 2 : 1);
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
