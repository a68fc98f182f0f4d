package io.murmur.lab.linear;

import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Locale;
import java.util.StringJoiner;

/// Formats commands and replies on one line, in the style of `redis-cli`.
final class Texts {

    private static final int SHOWN_BYTES_MAX = 60;

    private Texts() {}

    static String format(Operation operation) {
        StringJoiner commands = new StringJoiner("; ");
        for (Request command : operation.commands()) {
            StringJoiner arguments = new StringJoiner(" ");
            for (int i = 0; i < command.size(); i++) {
                arguments.add(quoteIfNeeded(command.bytesAt(i)));
            }
            commands.add(arguments.toString());
        }
        return operation.isTransaction() ? "MULTI; " + commands + "; EXEC" : commands.toString();
    }

    static String format(Reply reply) {
        return switch (reply) {
            case Reply.Int(var value) -> Long.toString(value);
            case Reply.Bool(var value) -> Boolean.toString(value);
            case Reply.Failure(var code, var message) -> "(error) " + code + " " + message;
            case Reply.Null() -> "nil";
            case Reply.NullArray() -> "nil";
            case Reply.Simple(var text) -> text;
            case Reply.Verbatim(var text) -> text;
            case Reply.Real real -> real.text();
            case Reply.Bulk bulk -> quote(bulk.bytes());
            case Reply.Array(var elements) -> formatList(elements);
            case Reply.Set(var elements) -> formatList(elements);
            case Reply.Map(var elements) -> formatList(elements);
        };
    }

    private static String formatList(Iterable<Reply> elements) {
        StringJoiner text = new StringJoiner(", ", "[", "]");
        elements.forEach(element -> text.add(format(element)));
        return text.toString();
    }

    /// Formats bytes without quotes if they are one plain word, and with quotes otherwise.
    static String quoteIfNeeded(byte[] bytes) {
        String text = quote(bytes);
        String inner = text.substring(1, text.length() - 1);
        // Equal lengths mean that nothing was escaped or cut off.
        boolean isPlain = inner.length() == bytes.length
                && !inner.isEmpty()
                && inner.indexOf(' ') < 0
                && inner.indexOf('\'') < 0
                && inner.indexOf(';') < 0;
        return isPlain ? inner : text;
    }

    static String quote(byte[] bytes) {
        StringBuilder text = new StringBuilder("\"");
        for (int i = 0; i < Math.min(bytes.length, SHOWN_BYTES_MAX); i++) {
            char character = (char) (bytes[i] & 0xFF);
            if (character == '"' || character == '\\') {
                text.append('\\').append(character);
            } else if (character >= ' ' && character < 0x7F) {
                text.append(character);
            } else {
                text.append(String.format(Locale.ROOT, "\\x%02x", (int) character));
            }
        }
        return text.append('"')
                .append(bytes.length > SHOWN_BYTES_MAX ? "... (" + bytes.length + " bytes)" : "")
                .toString();
    }
}
