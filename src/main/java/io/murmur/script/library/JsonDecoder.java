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
    private static final Pattern NOT_STANDARD = Pattern.compile("(?i)\\+|-?(?:0[x\\d]|inf|nan)");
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
    private int at;
    private Token token = Token.END;
    private int tokenAt;
    /// The value of the current token. For an error token, it is the description of the error.
    private Object value = NIL;

    JsonDecoder(String text, JsonLibrary settings, Budget budget) {
        this.text = text;
        this.settings = settings;
        this.budget = budget;
    }

    Object decode() {
        budget.work(text.length() / 3);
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
            throw new ScriptError("Found too many nested data structures (" + depth + ") at character " + at);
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

    private void expect(Token wanted, String description) {
        if (token != wanted) {
            throw unexpected(description);
        }
        advance();
    }

    private ScriptError unexpected(String wanted) {
        return new ScriptError("Expected " + wanted + " but found " + (token == Token.ERROR ? value : "T_" + token)
                + " at character " + (tokenAt + 1));
    }

    private char charAt(int index) {
        return index < text.length() ? text.charAt(index) : '\0';
    }

    private void advance() {
        budget.work(2);
        while (" \t\r\n".indexOf(charAt(at)) >= 0) {
            at++;
        }
        tokenAt = at;
        token = switch (charAt(at++)) {
            case '{' -> Token.OBJ_BEGIN;
            case '}' -> Token.OBJ_END;
            case '[' -> Token.ARR_BEGIN;
            case ']' -> Token.ARR_END;
            case ':' -> Token.COLON;
            case ',' -> Token.COMMA;
            case '\0' -> Token.END;
            case '"' -> readText();
            default -> readWord();
        };
    }

    private Token error(String problem, int index) {
        value = problem;
        tokenAt = index;
        return Token.ERROR;
    }

    /// Returns whether the current token is `word`. The position and the value are set even on a mismatch, because
    /// the next attempt overwrites them.
    private boolean readLiteral(String word, Object meaning) {
        at = tokenAt + word.length();
        value = meaning;
        return text.startsWith(word, tokenAt);
    }

    private Token readWord() {
        if (readLiteral("true", true) || readLiteral("false", false)) {
            return Token.BOOLEAN;
        }
        if (readLiteral("null", Values.JSON_NULL)) {
            return Token.NULL;
        }
        budget.work(NUMBER_STEPS);
        char first = charAt(tokenAt);
        boolean isStrict = settings.get(Setting.DECODE_INVALID_NUMBERS) == 0;
        Matcher number = NUMBER.matcher(text).region(tokenAt, text.length());
        if (first == '.'
                || !number.lookingAt()
                || (isStrict && NOT_STANDARD.matcher(number.group()).lookingAt())) {
            boolean startsNumber = first == '-' || Character.isDigit(first) || (first == '+' && !isStrict);
            return error(startsNumber ? "invalid number" : "invalid token", tokenAt);
        }
        at = number.end();
        value = Objects.requireNonNull(Numbers.parse(number.group(), budget));
        return Token.NUMBER;
    }

    private Token readText() {
        StringBuilder out = new StringBuilder();
        for (char character = charAt(at); character != '"'; character = charAt(at)) {
            if (character == 0) {
                return error("unexpected end of string", at);
            } else if (character != '\\') {
                out.append(character);
                at++;
            } else if (charAt(at + 1) != 'u') {
                int escape = JsonEncoder.ESCAPES.indexOf(charAt(at + 1));
                if (escape < 0) {
                    return error("invalid escape code", at);
                }
                out.append(JsonEncoder.ESCAPED.charAt(escape));
                at += 2;
            } else if (!readCodePoint(out)) {
                return error("invalid unicode escape code", at);
            }
        }
        at++;
        value = budget.counted(out.toString());
        return Token.STRING;
    }

    private boolean readCodePoint(StringBuilder out) {
        budget.work(4);
        int point = codeUnitAt(at);
        if (point < 0) {
            return false;
        }
        if (Character.isSurrogate((char) point)) {
            char low = (char) codeUnitAt(at + 6);
            if (!Character.isSurrogatePair((char) point, low)) {
                return false;
            }
            point = Character.toCodePoint((char) point, low);
        }
        // Each escape has six characters, and a surrogate pair takes two escapes.
        at += 6 * Character.charCount(point);
        out.append(Values.text(Character.toString(point).getBytes(StandardCharsets.UTF_8)));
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
