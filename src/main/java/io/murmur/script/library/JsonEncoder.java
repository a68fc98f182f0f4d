package io.murmur.script.library;

import io.murmur.script.library.JsonLibrary.Setting;
import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Callable;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.Output;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.util.HexFormat;

/// Produces the JSON text for one call of `cjson.encode`.
final class JsonEncoder {
    /// The characters that have a short escape sequence. [#ESCAPES] has the matching letters in the same order.
    static final String ESCAPED = "\"\\/\b\f\n\r\t";
    static final String ESCAPES = "\"\\/bfnrt";

    private final JsonLibrary settings;
    private final Budget budget;
    private final Output out;

    JsonEncoder(JsonLibrary settings, Budget budget) {
        this.settings = settings;
        this.budget = budget;
        this.out = new Output(budget);
    }

    String encode(Object value) {
        write(value, 0);
        return out.toString();
    }

    private void write(Object value, int depth) {
        budget.work(2);
        switch (value) {
            case String text -> writeText(text);
            case Double number -> out.add(digits(number));
            case Boolean truth -> out.add(truth.toString());
            case Table table -> writeTable(table, depth + 1);
            case Callable _ -> throw cannotSerialize(value, "type not supported");
            default -> out.add("null");
        }
    }

    private String digits(double number) {
        if (!Double.isFinite(number)) {
            int invalid = settings.get(Setting.ENCODE_INVALID_NUMBERS);
            if (invalid == 0) {
                throw cannotSerialize(number, "must not be NaN or Inf");
            }
            if (invalid == JsonLibrary.AS_NULL) {
                return "null";
            }
        }
        return Double.isNaN(number) ? "nan" : Numbers.general(number, settings.get(Setting.PRECISION), budget);
    }

    private void writeText(String text) {
        budget.work(text.length() / 4);
        out.add('"');
        int copied = 0;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character < ' ' || character == '"' || character == '\\' || character == '/' || character == 0x7f) {
                int escape = ESCAPED.indexOf(character);
                // Copy the plain text before this character, and then write a short escape or a four-digit one.
                out.add(text.substring(copied, i)).add('\\').add(escape < 0 ? 'u' : ESCAPES.charAt(escape));
                out.add(escape < 0 ? HexFormat.of().toHexDigits(character) : "");
                copied = i + 1;
            }
        }
        out.add(text.substring(copied)).add('"');
    }

    private void writeTable(Table table, int depth) {
        if (depth > settings.get(Setting.ENCODE_DEPTH)) {
            throw new ScriptError("Cannot serialise, excessive nesting (" + depth + ")");
        }
        budget.enter();
        int length = arrayLength(table);
        if (length == 0) {
            writeObject(table, depth);
        } else {
            for (int i = 0; i < length; i++) {
                out.add(i == 0 ? '[' : ',');
                write(table.get(i + 1), depth);
            }
            out.add(']');
        }
        budget.leave();
    }

    private void writeObject(Table table, int depth) {
        out.add('{');
        String separator = "";
        for (int at = table.seek(0); at >= 0; at = table.seek(at + 1)) {
            out.add(separator);
            switch (table.keyAt(at)) {
                case String name -> writeText(name);
                case Double number -> writeText(digits(number));
                default -> throw cannotSerialize(table.keyAt(at), "table key must be a number or string");
            }
            out.add(':');
            write(table.valueAt(at), depth);
            separator = ",";
        }
        out.add('}');
    }

    /// Returns the greatest index of a table that is encoded as an array, or 0 if the table is encoded as an
    /// object.
    private int arrayLength(Table table) {
        int greatest = 0;
        long count = 0;
        for (int at = table.seek(0); at >= 0; at = table.seek(at + 1)) {
            int index = Table.indexOf(table.keyAt(at));
            if (index == 0) {
                return 0;
            }
            greatest = Math.max(greatest, index);
            count++;
        }
        int ratio = settings.get(Setting.SPARSE_RATIO);
        boolean isSparse = ratio > 0 && greatest > count * ratio && greatest > settings.get(Setting.SPARSE_SAFE_LENGTH);
        if (isSparse && settings.get(Setting.SPARSE_AS_OBJECT) == 0) {
            throw cannotSerialize(table, "excessively sparse array");
        }
        return isSparse ? 0 : greatest;
    }

    private static ScriptError cannotSerialize(Object value, String reason) {
        return new ScriptError("Cannot serialise " + Values.typeOf(value) + ": " + reason);
    }
}
