package io.murmur.linear;

import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Locale;
import java.util.StringJoiner;

/// Formats commands and replies on one line, in the style of `redis-cli`.
final class Texts {

    private static final int BYTES_MAX = 60;

    private Texts() {}

    static String of(Operation operation) {
        StringJoiner commands = new StringJoiner("; ");
        for (Request command : operation.commands()) {
            StringJoiner words = new StringJoiner(" ");
            for (int i = 0; i < command.size(); i++) {
                words.add(word(command.at(i)));
            }
            commands.add(words.toString());
        }
        return operation.isTransaction() ? "MULTI; " + commands + "; EXEC" : commands.toString();
    }

    static String of(Reply reply) {
        return switch (reply) {
            case Reply.Int(var value) -> Long.toString(value);
            case Reply.Bool(var value) -> Boolean.toString(value);
            case Reply.Failure(var code, var message) -> "(error) " + code + " " + message;
            case Reply.Null() -> "nil";
            case Reply.NullArray() -> "nil";
            case Reply.Simple(var text) -> text;
            case Reply.Verbatim(var text) -> text;
            case Reply.Real real -> real.text();
            case Reply.Bulk bulk -> quoted(bulk.bytes());
            case Reply.Array(var elements) -> listed(elements);
            case Reply.Set(var elements) -> listed(elements);
            case Reply.Map(var elements) -> listed(elements);
        };
    }

    private static String listed(Iterable<Reply> elements) {
        StringJoiner text = new StringJoiner(", ", "[", "]");
        elements.forEach(element -> text.add(of(element)));
        return text.toString();
    }

    /// Formats bytes without quotes if they are one plain word, and with quotes otherwise.
    static String word(byte[] bytes) {
        String text = quoted(bytes);
        String inner = text.substring(1, text.length() - 1);
        // Equal lengths mean that nothing was escaped or cut off.
        boolean isPlain = inner.length() == bytes.length
                && !inner.isEmpty()
                && inner.indexOf(' ') < 0
                && inner.indexOf('\'') < 0
                && inner.indexOf(';') < 0;
        return isPlain ? inner : text;
    }

    static String quoted(byte[] bytes) {
        StringBuilder text = new StringBuilder("\"");
        for (int i = 0; i < Math.min(bytes.length, BYTES_MAX); i++) {
            char letter = (char) (bytes[i] & 0xFF);
            if (letter == '"' || letter == '\\') {
                text.append('\\').append(letter);
            } else if (letter >= ' ' && letter < 0x7F) {
                text.append(letter);
            } else {
                text.append(String.format(Locale.ROOT, "\\x%02x", (int) letter));
            }
        }
        return text.append('"')
                .append(bytes.length > BYTES_MAX ? "... (" + bytes.length + " bytes)" : "")
                .toString();
    }
}
