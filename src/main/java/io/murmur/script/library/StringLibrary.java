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
        library.function("len", args -> (double) args.text(0).length());
        library.function("sub", args -> slice(args, args.text(0), args.integer(1), args.integer(2, -1)));
        library.function("upper", args -> changeCase(args, 'a', 'A'));
        library.function("lower", args -> changeCase(args, 'A', 'a'));
        library.function(
                "reverse",
                args -> new StringBuilder(args.budget().chargeString(args.text(0)))
                        .reverse()
                        .toString());
        library.function("rep", StringLibrary::repeat);
        library.multiResultFunction("byte", StringLibrary::toCodes);
        library.function("char", StringLibrary::fromCodes);
        library.function("format", args -> new StringFormat(args).format());
        library.multiResultFunction("find", args -> search(args, true));
        library.multiResultFunction("match", args -> search(args, false));
        library.function("gmatch", StringLibrary::newMatchIterator);
        library.function("gfind", StringLibrary::newMatchIterator);
        library.multiResultFunction("gsub", StringLibrary::substitute);
    }

    /// Resolves a position in a string. A negative position counts from the end.
    private static long resolvePosition(int position, String text) {
        return position < 0 ? text.length() + 1L + position : position;
    }

    private static String slice(Arguments args, String text, int first, int last) {
        int start = Math.clamp(resolvePosition(first, text) - 1, 0, text.length());
        return args.budget()
                .chargeString(text.substring(start, Math.clamp(resolvePosition(last, text), start, text.length())));
    }

    private static String changeCase(Arguments args, char from, char to) {
        byte[] letters = Values.bytes(args.budget().chargeString(args.text(0)));
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= from && letters[i] <= from + ('z' - 'a')) {
                letters[i] = (byte) (letters[i] - from + to);
            }
        }
        return Values.text(letters);
    }

    private static String repeat(Arguments args) {
        String text = args.text(0);
        int times = Math.max(0, args.integer(1));
        args.budget().allocate((long) text.length() * times);
        return text.repeat(times);
    }

    private static Object[] toCodes(Arguments args) {
        int first = args.integer(1, 1);
        String part = slice(args, args.text(0), first, args.integer(2, first));
        if (part.length() + args.size() > Values.COUNT_MAX) {
            throw new ScriptError("stack overflow (string slice too long)");
        }
        args.budget().allocate((long) Double.BYTES * 3 * part.length());
        Object[] codes = new Object[part.length()];
        Arrays.setAll(codes, i -> (double) part.charAt(i));
        return codes;
    }

    private static String fromCodes(Arguments args) {
        Output out = new Output(args.budget());
        for (int i = 0; i < args.size(); i++) {
            int code = args.integer(i);
            args.require(code >= 0 && code <= 0xff, i, "invalid value");
            out.add((char) code);
        }
        return out.toString();
    }

    /// Implements `string.find`, which returns the positions of a match and its captures, and `string.match`, which
    /// returns only the captures.
    private static Object[] search(Arguments args, boolean returnsPositions) {
        String text = args.text(0);
        String pattern = args.text(1);
        int from = Math.clamp(resolvePosition(args.integer(2, 1), text) - 1, 0, text.length());
        args.budget().chargeSteps(pattern.length());
        if (returnsPositions && (Values.isTrue(args.at(3)) || PatternMatcher.isPlain(pattern))) {
            return searchPlain(text, pattern, from, args.budget());
        }
        PatternMatcher matcher = new PatternMatcher(text, pattern, true, args.budget());
        matcher.skipTo(from);
        if (!matcher.find()) {
            return Values.of(NIL);
        }
        return returnsPositions
                ? Values.prepend(matcher.start() + 1.0, Values.prepend((double) matcher.end(), matcher.captures(false)))
                : matcher.captures(true);
    }

    private static Object[] searchPlain(String text, String needle, int from, Budget budget) {
        int index = from;
        while (!text.startsWith(needle, index)) {
            int candidate = text.indexOf(needle.charAt(0), index + 1);
            budget.chargeScan((long) needle.length() + (candidate < 0 ? text.length() : candidate) - index);
            if (candidate < 0) {
                return Values.of(NIL);
            }
            index = candidate;
        }
        return Values.of(index + 1.0, (double) index + needle.length());
    }

    private static Builtin newMatchIterator(Arguments args) {
        args.budget().allocate(ITERATOR_BYTES);
        PatternMatcher matcher = new PatternMatcher(args.text(0), args.text(1), false, args.budget());
        long heldBytes =
                (long) ITERATOR_BYTES + args.text(0).length() + args.text(1).length();
        return Builtin.withRetainedBytes(
                heldBytes, "gmatch", _ -> matcher.find() ? matcher.captures(true) : Values.of(), args.budget());
    }

    private static Object[] substitute(Arguments args) {
        String text = args.text(0);
        PatternMatcher matcher = new PatternMatcher(text, args.text(1), true, args.budget());
        String template = Values.asText(args.at(2), args.budget());
        args.require(
                template != null || args.at(2) instanceof Table || args.at(2) instanceof Callable,
                2,
                "string/function/table expected");
        int countMax = args.integer(3, Integer.MAX_VALUE);
        Output out = new Output(args.budget());
        int copiedUpTo = 0;
        int count = 0;
        while (count < countMax && matcher.find()) {
            out.add(text.substring(copiedUpTo, matcher.start()));
            if (template == null) {
                out.add(replacement(args, matcher));
            } else {
                expandTemplate(template, matcher, out);
            }
            copiedUpTo = matcher.end();
            count++;
        }
        return Values.of(out.add(text.substring(copiedUpTo)).toString(), (double) count);
    }

    private static String replacement(Arguments args, PatternMatcher matcher) {
        Object value = args.at(2) instanceof Table table
                ? args.lua().get(table, matcher.capture(0))
                : args.lua().apply(args.at(2), matcher.captures(true));
        // A result of nil or false keeps the matched text.
        String text = Values.isTrue(value) ? Values.asText(value, args.budget()) : matcher.matched();
        if (text == null) {
            throw new ScriptError("invalid replacement value (a " + Values.typeOf(value) + ")");
        }
        return text;
    }

    /// Appends the replacement string of `gsub`. `%0` stands for the whole match, and `%1` to `%9` for the
    /// captures.
    private static void expandTemplate(String template, PatternMatcher matcher, Output out) {
        int index = 0;
        while (index < template.length()) {
            char character = template.charAt(index++);
            boolean isEscaped = character == '%';
            if (isEscaped) {
                character = index < template.length() ? template.charAt(index++) : '\0';
            }
            if (isEscaped && Character.isDigit(character)) {
                Object capture = character == '0' ? matcher.matched() : matcher.capture(character - '1');
                out.add(capture instanceof Double position ? Integer.toString(position.intValue()) : (String) capture);
            } else {
                out.add(character);
            }
        }
    }
}
