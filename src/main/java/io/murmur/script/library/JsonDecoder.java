package io.murmur.script.library;

import static io.murmur.script.lua.Values.NIL;

import io.murmur.script.library.JsonLibrary.Setting;
import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the JSON text of one call of `cjson.decode`. As in Redis, it accepts every number format that C can parse.
final class JsonDecoder {
    private static final Pattern NUMBER =
            Pattern.compile("(?i)[+-]?(?:0x(?:[0-9a-f]++\\.?[0-9a-f]*+|\\.[0-9a-f]++)(?:p[+-]?\\d++)?"
                    + "|(?:\\d++\\.?\\d*+|\\.\\d++)(?:e[+-]?\\d++)?|inf(?:inity)?|nan)");
    private static final Pattern NONSTANDARD_NUMBER = Pattern.compile("(?i)\\+|-?(?:0[x\\d]|inf|nan)");
    private static final int NUMBER_STEPS = 20;

    /// The kinds of tokens. Their names appear in error messages.
    private enum Token {
        OBJ_BEGIN,
        OBJ_END,
        ARR_BEGIN,
        ARR_END,
        STRING,
        NUMBER,
        BOOLEAN,
        NULL,
        COLON,
        COMMA,
        END,
        ERROR
    }

    private final String text;
    private final JsonLibrary settings;
    private final Budget budget;
    private int position;
    private Token token = Token.END;
    private int tokenStart;
    /// The value of the current token. For an error token, it is the description of the error.
    private Object value = NIL;

    JsonDecoder(String text, JsonLibrary settings, Budget budget) {
        this.text = text;
        this.settings = settings;
        this.budget = budget;
    }

    Object decode() {
        budget.chargeSteps(text.length() / 3);
        if (text.length() >= 2 && (text.charAt(0) == 0 || text.charAt(1) == 0)) {
            throw new ScriptError("JSON parser does not support UTF-16 or UTF-32");
        }
        advance();
        Object result = readValue(0);
        expect(Token.END, "the end");
        return result;
    }

    private Object readValue(int depth) {
        Object result = switch (token) {
            case STRING, NUMBER, BOOLEAN, NULL -> value;
            case OBJ_BEGIN, ARR_BEGIN -> readTable(token == Token.OBJ_BEGIN, depth + 1);
            case OBJ_END, ARR_END, COLON, COMMA, END, ERROR -> throw unexpected("value");
        };
        advance();
        return result;
    }

    private Table readTable(boolean isObject, int depth) {
        if (depth > settings.get(Setting.DECODE_DEPTH)) {
            throw new ScriptError("Found too many nested data structures (" + depth + ") at character " + position);
        }
        budget.enter();
        Table table = new Table(budget);
        advance();
        for (int index = 1; token != (isObject ? Token.OBJ_END : Token.ARR_END); index++) {
            if (index > 1) {
                expect(Token.COMMA, isObject ? "comma or object end" : "comma or array end");
            }
            // The current token is the key. Take its value before `expect` advances past it.
            Object key = isObject ? value : Double.valueOf(index);
            if (isObject) {
                expect(Token.STRING, "object key string");
                expect(Token.COLON, "colon");
            }
            table.put(key, readValue(depth));
        }
        budget.leave();
        return table;
    }

    private void expect(Token expected, String description) {
        if (token != expected) {
            throw unexpected(description);
        }
        advance();
    }

    private ScriptError unexpected(String expected) {
        return new ScriptError("Expected " + expected + " but found " + (token == Token.ERROR ? value : "T_" + token)
                + " at character " + (tokenStart + 1));
    }

    private char charAt(int index) {
        return index < text.length() ? text.charAt(index) : '\0';
    }

    private void advance() {
        budget.chargeSteps(2);
        while (" \t\r\n".indexOf(charAt(position)) >= 0) {
            position++;
        }
        tokenStart = position;
        token = switch (charAt(position++)) {
            case '{' -> Token.OBJ_BEGIN;
            case '}' -> Token.OBJ_END;
            case '[' -> Token.ARR_BEGIN;
            case ']' -> Token.ARR_END;
            case ':' -> Token.COLON;
            case ',' -> Token.COMMA;
            case '\0' -> Token.END;
            case '"' -> readString();
            default -> readLiteralOrNumber();
        };
    }

    private Token error(String problem, int index) {
        value = problem;
        tokenStart = index;
        return Token.ERROR;
    }

    /// Returns whether the current token is `word`. The position and the value are set even on a mismatch, because
    /// the next attempt overwrites them.
    private boolean readLiteral(String word, Object literalValue) {
        position = tokenStart + word.length();
        value = literalValue;
        return text.startsWith(word, tokenStart);
    }

    private Token readLiteralOrNumber() {
        if (readLiteral("true", true) || readLiteral("false", false)) {
            return Token.BOOLEAN;
        }
        if (readLiteral("null", Values.JSON_NULL)) {
            return Token.NULL;
        }
        budget.chargeSteps(NUMBER_STEPS);
        char first = charAt(tokenStart);
        boolean isStrict = settings.get(Setting.DECODE_INVALID_NUMBERS) == 0;
        Matcher number = NUMBER.matcher(text).region(tokenStart, text.length());
        if (first == '.'
                || !number.lookingAt()
                || (isStrict && NONSTANDARD_NUMBER.matcher(number.group()).lookingAt())) {
            boolean startsNumber = first == '-' || Character.isDigit(first) || (first == '+' && !isStrict);
            return error(startsNumber ? "invalid number" : "invalid token", tokenStart);
        }
        position = number.end();
        value = Objects.requireNonNull(Numbers.parse(number.group(), budget));
        return Token.NUMBER;
    }

    private Token readString() {
        StringBuilder out = new StringBuilder();
        for (char character = charAt(position); character != '"'; character = charAt(position)) {
            if (character == 0) {
                return error("unexpected end of string", position);
            } else if (character != '\\') {
                out.append(character);
                position++;
            } else if (charAt(position + 1) != 'u') {
                int escape = JsonEncoder.ESCAPE_LETTERS.indexOf(charAt(position + 1));
                if (escape < 0) {
                    return error("invalid escape code", position);
                }
                out.append(JsonEncoder.ESCAPED_CHARACTERS.charAt(escape));
                position += 2;
            } else if (!readCodePoint(out)) {
                return error("invalid unicode escape code", position);
            }
        }
        position++;
        value = budget.chargeString(out.toString());
        return Token.STRING;
    }

    private boolean readCodePoint(StringBuilder out) {
        budget.chargeSteps(4);
        int codePoint = codeUnitAt(position);
        if (codePoint < 0) {
            return false;
        }
        if (Character.isSurrogate((char) codePoint)) {
            char low = (char) codeUnitAt(position + 6);
            if (!Character.isSurrogatePair((char) codePoint, low)) {
                return false;
            }
            codePoint = Character.toCodePoint((char) codePoint, low);
        }
        // Each escape has six characters, and a surrogate pair takes two escapes.
        position += 6 * Character.charCount(codePoint);
        out.append(Values.text(Character.toString(codePoint).getBytes(StandardCharsets.UTF_8)));
        return true;
    }

    /// Decodes the Unicode escape with four hexadecimal digits at `index`. Returns -1 if there is no such escape.
    private int codeUnitAt(int index) {
        int unit = charAt(index) == '\\' && charAt(index + 1) == 'u' ? 0 : -1;
        for (int i = 2; i < 6 && unit >= 0; i++) {
            unit = (unit << 4) | Character.digit(charAt(index + i), 16);
        }
        return unit;
    }
}
