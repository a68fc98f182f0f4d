package io.murmur.resp;

import io.murmur.bytes.BytesWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Splits an inline command into arguments. An inline command is a plain line, such as a person types into telnet or
/// netcat. Quoting works as in Redis: `"a\r\x00"` and `'it\'s'`.
public final class InlineRequest {

    private static final String WHITESPACE = " \t\0\013\f\r\n";
    private static final String ESCAPE_LETTERS = "nrtba";
    private static final String ESCAPE_VALUES = "\n\r\t\b\007";

    private final byte[] line;
    private final int end;
    private final BytesWriter currentWord = new BytesWriter(32);
    private int position;

    private InlineRequest(byte[] line, int end) {
        this.line = line;
        this.end = end;
    }

    /// Returns the arguments in the first `length` bytes of `line`. A blank line has no arguments. Returns null if a
    /// quote is not closed, or if a closing quote is followed by something other than whitespace.
    public static byte @Nullable [][] split(byte[] line, int length) {
        return new InlineRequest(line, length).words();
    }

    private byte @Nullable [][] words() {
        List<byte[]> words = new ArrayList<>();
        while (true) {
            while (position < end && isWhitespace(line[position])) {
                position++;
            }
            if (position == end) {
                return words.toArray(byte[][]::new);
            }
            if (!readWord()) {
                return null;
            }
            words.add(currentWord.toByteArray());
        }
    }

    /// Reads one argument. Returns false if its quotes are invalid.
    private boolean readWord() {
        currentWord.reset();
        while (position < end && !isWhitespace(line[position])) {
            byte character = line[position++];
            if (character != '"' && character != '\'') {
                currentWord.u8(character);
            } else if (!readQuoted(character) || (position < end && !isWhitespace(line[position]))) {
                return false;
            }
        }
        return true;
    }

    /// Reads up to and including the closing quote. Returns false if there is none.
    private boolean readQuoted(byte quote) {
        while (position < end) {
            byte character = line[position++];
            if (character == quote) {
                return true;
            }
            if (character == '\\' && position < end) {
                readEscaped(quote);
            } else {
                currentWord.u8(character);
            }
        }
        return false;
    }

    private void readEscaped(byte quote) {
        byte character = line[position++];
        if (quote == '\'') {
            // Within single quotes, only \' is an escape. Any other backslash is kept.
            if (character != '\'') {
                currentWord.u8('\\');
            }
            currentWord.u8(character);
        } else if (character == 'x'
                && position + 1 < end
                && hexValue(line[position]) >= 0
                && hexValue(line[position + 1]) >= 0) {
            currentWord.u8(hexValue(line[position]) << 4 | hexValue(line[position + 1]));
            position += 2;
        } else {
            int index = ESCAPE_LETTERS.indexOf(character);
            currentWord.u8(index >= 0 ? ESCAPE_VALUES.charAt(index) : character);
        }
    }

    private static int hexValue(byte digit) {
        return Character.digit(digit, 16);
    }

    private static boolean isWhitespace(byte character) {
        return WHITESPACE.indexOf(character) >= 0;
    }
}
