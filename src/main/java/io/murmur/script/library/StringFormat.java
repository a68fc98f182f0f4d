package io.murmur.script.library;

import io.murmur.script.lua.Arguments;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.Output;
import io.murmur.script.lua.ScriptError;
import java.util.Locale;

/// Formats the result of one call of `string.format`. The directives are those of `printf` in C.
final class StringFormat {
    private static final String FLAGS = "-+ #0";
    private static final int DEFAULT_PRECISION = 6;
    private static final int DIRECTIVE_STEPS = 12;

    private final Arguments in;
    private final String template;
    private final Output out;
    private int at;
    private String flags = "";
    private int width;
    /// The precision of the current directive, or -1 if it has none.
    private int precision;

    StringFormat(Arguments in) {
        this.in = in;
        this.template = in.text(0);
        this.out = new Output(in.budget());
    }

    String format() {
        int argument = 0;
        while (at < template.length()) {
            char character = template.charAt(at++);
            if (character != '%' || skip('%')) {
                out.add(character);
                continue;
            }
            argument++;
            in.require(argument < in.size(), argument, "no value");
            in.budget().work(DIRECTIVE_STEPS);
            readModifiers();
            convert(peek(), argument);
            at++;
        }
        return out.toString();
    }

    private char peek() {
        return at < template.length() ? template.charAt(at) : '\0';
    }

    private boolean skip(char character) {
        boolean found = peek() == character;
        at += found ? 1 : 0;
        return found;
    }

    private void readModifiers() {
        int start = at;
        while (FLAGS.indexOf(peek()) >= 0) {
            if (++at - start > FLAGS.length()) {
                throw new ScriptError("invalid format (repeated flags)");
            }
        }
        flags = template.substring(start, at);
        width = readNumber();
        precision = skip('.') ? readNumber() : -1;
    }

    private int readNumber() {
        int number = 0;
        for (int digits = 0; Character.isDigit(peek()); digits++) {
            if (digits == 2) {
                throw new ScriptError("invalid format (width or precision too long)");
            }
            number = number * 10 + template.charAt(at++) - '0';
        }
        return number;
    }

    private void convert(char style, int argument) {
        switch (style) {
            case 'd', 'i' -> {
                long number = Numbers.toLong(in.number(argument));
                integer(sign(number < 0), Long.toUnsignedString(number < 0 ? -number : number));
            }
            case 'u' -> unsigned(argument, 10, "");
            case 'o' -> unsigned(argument, 8, "0");
            case 'x', 'X' -> unsigned(argument, 16, "0" + style);
            case 'e', 'E', 'f', 'g', 'G' -> real(in.number(argument), style);
            case 'c' -> pad("", Character.toString(in.integer(argument) & 0xff), false);
            case 's' -> {
                String text = in.text(argument);
                pad("", precision >= 0 && precision < text.length() ? text.substring(0, precision) : text, false);
            }
            case 'q' -> quote(in.text(argument));
            default -> throw new ScriptError("invalid option '%" + (style == 0 ? "" : style) + "' to 'format'");
        }
    }

    private String sign(boolean isNegative) {
        if (isNegative || flags.contains("+")) {
            return isNegative ? "-" : "+";
        }
        return flags.contains(" ") ? " " : "";
    }

    private void unsigned(int argument, int base, String prefix) {
        long number = Numbers.toUnsigned(in.number(argument));
        String digits = Long.toUnsignedString(number, base);
        integer(
                number != 0 && flags.contains("#") ? prefix : "",
                prefix.equals("0X") ? digits.toUpperCase(Locale.ROOT) : digits);
    }

    private void integer(String prefix, String digits) {
        // As in C, the precision is the minimum number of digits. With precision 0, the number 0 prints as nothing.
        String shown = precision == 0 && digits.equals("0") ? "" : digits;
        pad(prefix, "0".repeat(Math.max(0, precision - shown.length())) + shown, precision < 0);
    }

    private void real(double number, char style) {
        String digits = Numbers.format(
                Math.abs(number),
                Character.toLowerCase(style),
                precision < 0 ? DEFAULT_PRECISION : precision,
                flags.contains("#"),
                in.budget());
        // The flag `#` forces a decimal point.
        if (flags.contains("#") && Double.isFinite(number) && !digits.contains(".")) {
            digits = digits.contains("e") ? digits.replace("e", ".e") : digits + ".";
        }
        pad(
                sign(Double.doubleToRawLongBits(number) < 0),
                Character.isUpperCase(style) ? digits.toUpperCase(Locale.ROOT) : digits,
                Double.isFinite(number));
    }

    private void pad(String prefix, String body, boolean allowsZeros) {
        int missing = Math.max(0, width - prefix.length() - body.length());
        if (flags.contains("-")) {
            out.add(prefix).add(body).add(" ".repeat(missing));
        } else if (allowsZeros && flags.contains("0")) {
            out.add(prefix).add("0".repeat(missing)).add(body);
        } else {
            out.add(" ".repeat(missing)).add(prefix).add(body);
        }
    }

    private void quote(String text) {
        out.add('"');
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            switch (character) {
                case '"', '\\', '\n' -> out.add('\\').add(character);
                case '\r' -> out.add("\\r");
                case '\0' -> out.add("\\000");
                default -> out.add(character);
            }
        }
        out.add('"');
    }
}
