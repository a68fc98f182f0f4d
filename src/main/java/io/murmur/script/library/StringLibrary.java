package io.murmur.script.library;

import static io.murmur.script.lua.Values.NIL;

import io.murmur.script.lua.Arguments;
import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Builtin;
import io.murmur.script.lua.Callable;
import io.murmur.script.lua.Output;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.util.Arrays;

/// Implements the Lua library `string`. [PatternMatcher] and [StringFormat] implement its patterns and `format`.
final class StringLibrary {
    private static final int ITERATOR_BYTES = 400;

    private StringLibrary() {}

    static void addTo(Table library) {
        library.function("len", in -> (double) in.text(0).length());
        library.function("sub", in -> slice(in, in.text(0), in.integer(1), in.integer(2, -1)));
        library.function("upper", in -> changeCase(in, 'a', 'A'));
        library.function("lower", in -> changeCase(in, 'A', 'a'));
        library.function(
                "reverse",
                in -> new StringBuilder(in.budget().counted(in.text(0)))
                        .reverse()
                        .toString());
        library.function("rep", StringLibrary::repeat);
        library.procedure("byte", StringLibrary::toCodes);
        library.function("char", StringLibrary::fromCodes);
        library.function("format", in -> new StringFormat(in).format());
        library.procedure("find", in -> search(in, true));
        library.procedure("match", in -> search(in, false));
        library.function("gmatch", StringLibrary::matches);
        library.function("gfind", StringLibrary::matches);
        library.procedure("gsub", StringLibrary::substitute);
    }

    /// Resolves a position in a string. A negative position counts from the end.
    private static long absolute(int position, String text) {
        return position < 0 ? text.length() + 1L + position : position;
    }

    private static String slice(Arguments in, String text, int first, int last) {
        int start = Math.clamp(absolute(first, text) - 1, 0, text.length());
        return in.budget().counted(text.substring(start, Math.clamp(absolute(last, text), start, text.length())));
    }

    private static String changeCase(Arguments in, char from, char to) {
        byte[] letters = Values.bytes(in.budget().counted(in.text(0)));
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= from && letters[i] <= from + ('z' - 'a')) {
                letters[i] = (byte) (letters[i] - from + to);
            }
        }
        return Values.text(letters);
    }

    private static String repeat(Arguments in) {
        String text = in.text(0);
        int times = Math.max(0, in.integer(1));
        in.budget().allocate((long) text.length() * times);
        return text.repeat(times);
    }

    private static Object[] toCodes(Arguments in) {
        int first = in.integer(1, 1);
        String part = slice(in, in.text(0), first, in.integer(2, first));
        if (part.length() + in.size() > Values.COUNT_MAX) {
            throw new ScriptError("stack overflow (string slice too long)");
        }
        in.budget().allocate((long) Double.BYTES * 3 * part.length());
        Object[] codes = new Object[part.length()];
        Arrays.setAll(codes, i -> (double) part.charAt(i));
        return codes;
    }

    private static String fromCodes(Arguments in) {
        Output out = new Output(in.budget());
        for (int i = 0; i < in.size(); i++) {
            int code = in.integer(i);
            in.require(code >= 0 && code <= 0xff, i, "invalid value");
            out.add((char) code);
        }
        return out.toString();
    }

    /// Implements `string.find`, which returns the positions of a match and its captures, and `string.match`, which
    /// returns only the captures.
    private static Object[] search(Arguments in, boolean givesPositions) {
        String text = in.text(0);
        String pattern = in.text(1);
        int from = Math.clamp(absolute(in.integer(2, 1), text) - 1, 0, text.length());
        in.budget().work(pattern.length());
        if (givesPositions && (Values.isTrue(in.at(3)) || PatternMatcher.isPlain(pattern))) {
            return searchPlain(text, pattern, from, in.budget());
        }
        PatternMatcher matcher = new PatternMatcher(text, pattern, true, in.budget());
        matcher.skipTo(from);
        if (!matcher.find()) {
            return Values.of(NIL);
        }
        return givesPositions
                ? Values.prepend(matcher.start() + 1.0, Values.prepend((double) matcher.end(), matcher.captures(false)))
                : matcher.captures(true);
    }

    private static Object[] searchPlain(String text, String wanted, int from, Budget budget) {
        int at = from;
        while (!text.startsWith(wanted, at)) {
            int candidate = text.indexOf(wanted.charAt(0), at + 1);
            budget.scan((long) wanted.length() + (candidate < 0 ? text.length() : candidate) - at);
            if (candidate < 0) {
                return Values.of(NIL);
            }
            at = candidate;
        }
        return Values.of(at + 1.0, (double) at + wanted.length());
    }

    private static Builtin matches(Arguments in) {
        in.budget().allocate(ITERATOR_BYTES);
        PatternMatcher matcher = new PatternMatcher(in.text(0), in.text(1), false, in.budget());
        long heldBytes =
                (long) ITERATOR_BYTES + in.text(0).length() + in.text(1).length();
        return Builtin.holding(
                heldBytes, "gmatch", _ -> matcher.find() ? matcher.captures(true) : Values.of(), in.budget());
    }

    private static Object[] substitute(Arguments in) {
        String text = in.text(0);
        PatternMatcher matcher = new PatternMatcher(text, in.text(1), true, in.budget());
        String template = Values.asText(in.at(2), in.budget());
        in.require(
                template != null || in.at(2) instanceof Table || in.at(2) instanceof Callable,
                2,
                "string/function/table expected");
        int countMax = in.integer(3, Integer.MAX_VALUE);
        Output out = new Output(in.budget());
        int copied = 0;
        int count = 0;
        while (count < countMax && matcher.find()) {
            out.add(text.substring(copied, matcher.start()));
            if (template == null) {
                out.add(replacement(in, matcher));
            } else {
                expand(template, matcher, out);
            }
            copied = matcher.end();
            count++;
        }
        return Values.of(out.add(text.substring(copied)).toString(), (double) count);
    }

    private static String replacement(Arguments in, PatternMatcher matcher) {
        Object value = in.at(2) instanceof Table table
                ? in.lua().get(table, matcher.capture(0))
                : in.lua().apply(in.at(2), matcher.captures(true));
        // A result of nil or false keeps the matched text.
        String text = Values.isTrue(value) ? Values.asText(value, in.budget()) : matcher.matched();
        if (text == null) {
            throw new ScriptError("invalid replacement value (a " + Values.typeOf(value) + ")");
        }
        return text;
    }

    /// Appends the replacement string of `gsub`. `%0` stands for the whole match, and `%1` to `%9` for the
    /// captures.
    private static void expand(String template, PatternMatcher matcher, Output out) {
        int at = 0;
        while (at < template.length()) {
            char letter = template.charAt(at++);
            boolean isEscaped = letter == '%';
            if (isEscaped) {
                letter = at < template.length() ? template.charAt(at++) : '\0';
            }
            if (isEscaped && Character.isDigit(letter)) {
                Object capture = letter == '0' ? matcher.matched() : matcher.capture(letter - '1');
                out.add(capture instanceof Double position ? Integer.toString(position.intValue()) : (String) capture);
            } else {
                out.add(letter);
            }
        }
    }
}
