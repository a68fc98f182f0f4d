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

    private final Arguments args;
    private final String template;
    private final Output out;
    private int position;
    private String flags = "";
    private int width;
    /// The precision of the current directive, or -1 if it has none.
    private int precision;

    StringFormat(Arguments args) {
        this.args = args;
        this.template = args.text(0);
        this.out = new Output(args.budget());
    }

    String format() {
        int argumentIndex = 0;
        while (position < template.length()) {
            char character = template.charAt(position++);
            if (character != '%' || skip('%')) {
                out.add(character);
                continue;
            }
            argumentIndex++;
            args.require(argumentIndex < args.size(), argumentIndex, "no value");
            args.budget().chargeSteps(DIRECTIVE_STEPS);
            readModifiers();
            convert(peek(), argumentIndex);
            position++;
        }
        return out.toString();
    }

    private char peek() {
        return position < template.length() ? template.charAt(position) : '\0';
    }

    private boolean skip(char character) {
        boolean found = peek() == character;
        position += found ? 1 : 0;
        return found;
    }

    private void readModifiers() {
        int start = position;
        while (FLAGS.indexOf(peek()) >= 0) {
            if (++position - start > FLAGS.length()) {
                throw new ScriptError("invalid format (repeated flags)");
            }
        }
        flags = template.substring(start, position);
        width = readNumber();
        precision = skip('.') ? readNumber() : -1;
    }

    private int readNumber() {
        int number = 0;
        for (int digits = 0; Character.isDigit(peek()); digits++) {
            if (digits == 2) {
                throw new ScriptError("invalid format (width or precision too long)");
            }
            number = number * 10 + template.charAt(position++) - '0';
        }
        return number;
    }

    private void convert(char conversion, int argumentIndex) {
        switch (conversion) {
            case 'd', 'i' -> {
                long number = Numbers.toLong(args.number(argumentIndex));
                appendInteger(sign(number < 0), Long.toUnsignedString(number < 0 ? -number : number));
            }
            case 'u' -> appendUnsigned(argumentIndex, 10, "");
            case 'o' -> appendUnsigned(argumentIndex, 8, "0");
            case 'x', 'X' -> appendUnsigned(argumentIndex, 16, "0" + conversion);
            case 'e', 'E', 'f', 'g', 'G' -> appendFloat(args.number(argumentIndex), conversion);
            case 'c' -> appendPadded("", Character.toString(args.integer(argumentIndex) & 0xff), false);
            case 's' -> {
                String text = args.text(argumentIndex);
                appendPadded(
                        "", precision >= 0 && precision < text.length() ? text.substring(0, precision) : text, false);
            }
            case 'q' -> appendQuoted(args.text(argumentIndex));
            default ->
                throw new ScriptError("invalid option '%" + (conversion == 0 ? "" : conversion) + "' to 'format'");
        }
    }

    private String sign(boolean isNegative) {
        if (isNegative || flags.contains("+")) {
            return isNegative ? "-" : "+";
        }
        return flags.contains(" ") ? " " : "";
    }

    private void appendUnsigned(int argumentIndex, int base, String prefix) {
        long number = Numbers.toUnsigned(args.number(argumentIndex));
        String digits = Long.toUnsignedString(number, base);
        appendInteger(
                number != 0 && flags.contains("#") ? prefix : "",
                prefix.equals("0X") ? digits.toUpperCase(Locale.ROOT) : digits);
    }

    private void appendInteger(String prefix, String digits) {
        // As in C, the precision is the minimum number of digits. With precision 0, the number 0 prints as nothing.
        String significantDigits = precision == 0 && digits.equals("0") ? "" : digits;
        appendPadded(
                prefix,
                "0".repeat(Math.max(0, precision - significantDigits.length())) + significantDigits,
                precision < 0);
    }

    private void appendFloat(double number, char conversion) {
        String digits = Numbers.format(
                Math.abs(number),
                Character.toLowerCase(conversion),
                precision < 0 ? DEFAULT_PRECISION : precision,
                flags.contains("#"),
                args.budget());
        // The flag `#` forces a decimal point.
        if (flags.contains("#") && Double.isFinite(number) && !digits.contains(".")) {
            digits = digits.contains("e") ? digits.replace("e", ".e") : digits + ".";
        }
        appendPadded(
                sign(Double.doubleToRawLongBits(number) < 0),
                Character.isUpperCase(conversion) ? digits.toUpperCase(Locale.ROOT) : digits,
                Double.isFinite(number));
    }

    private void appendPadded(String prefix, String body, boolean allowsZeros) {
        int paddingLength = Math.max(0, width - prefix.length() - body.length());
        if (flags.contains("-")) {
            out.add(prefix).add(body).add(" ".repeat(paddingLength));
        } else if (allowsZeros && flags.contains("0")) {
            out.add(prefix).add("0".repeat(paddingLength)).add(body);
        } else {
            out.add(" ".repeat(paddingLength)).add(prefix).add(body);
        }
    }

    private void appendQuoted(String text) {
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
