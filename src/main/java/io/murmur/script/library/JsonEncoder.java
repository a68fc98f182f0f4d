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
    /// The characters that have a short escape sequence. [#ESCAPE_LETTERS] has the matching letters in the same order.
    static final String ESCAPED_CHARACTERS = "\"\\/\b\f\n\r\t";
    static final String ESCAPE_LETTERS = "\"\\/bfnrt";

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
        budget.chargeSteps(2);
        switch (value) {
            case String text -> writeText(text);
            case Double number -> out.add(formatNumber(number));
            case Boolean flag -> out.add(flag.toString());
            case Table table -> writeTable(table, depth + 1);
            case Callable _ -> throw cannotSerialize(value, "type not supported");
            default -> out.add("null");
        }
    }

    private String formatNumber(double number) {
        if (!Double.isFinite(number)) {
            int invalidNumberMode = settings.get(Setting.ENCODE_INVALID_NUMBERS);
            if (invalidNumberMode == 0) {
                throw cannotSerialize(number, "must not be NaN or Inf");
            }
            if (invalidNumberMode == JsonLibrary.AS_NULL) {
                return "null";
            }
        }
        return Double.isNaN(number) ? "nan" : Numbers.formatGeneral(number, settings.get(Setting.PRECISION), budget);
    }

    private void writeText(String text) {
        budget.chargeSteps(text.length() / 4);
        out.add('"');
        int copiedUpTo = 0;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character < ' ' || character == '"' || character == '\\' || character == '/' || character == 0x7f) {
                int escape = ESCAPED_CHARACTERS.indexOf(character);
                // Copy the plain text before this character, and then write a short escape or a four-digit one.
                out.add(text.substring(copiedUpTo, i)).add('\\').add(escape < 0 ? 'u' : ESCAPE_LETTERS.charAt(escape));
                out.add(escape < 0 ? HexFormat.of().toHexDigits(character) : "");
                copiedUpTo = i + 1;
            }
        }
        out.add(text.substring(copiedUpTo)).add('"');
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
        for (int position = table.nextPosition(0); position >= 0; position = table.nextPosition(position + 1)) {
            out.add(separator);
            switch (table.keyAt(position)) {
                case String name -> writeText(name);
                case Double number -> writeText(formatNumber(number));
                default -> throw cannotSerialize(table.keyAt(position), "table key must be a number or string");
            }
            out.add(':');
            write(table.valueAt(position), depth);
            separator = ",";
        }
        out.add('}');
    }

    /// Returns the greatest index of a table that is encoded as an array, or 0 if the table is encoded as an
    /// object.
    private int arrayLength(Table table) {
        int maxIndex = 0;
        long count = 0;
        for (int position = table.nextPosition(0); position >= 0; position = table.nextPosition(position + 1)) {
            int index = Table.indexOf(table.keyAt(position));
            if (index == 0) {
                return 0;
            }
            maxIndex = Math.max(maxIndex, index);
            count++;
        }
        int ratio = settings.get(Setting.SPARSE_RATIO);
        boolean isSparse = ratio > 0 && maxIndex > count * ratio && maxIndex > settings.get(Setting.SPARSE_SAFE_LENGTH);
        if (isSparse && settings.get(Setting.SPARSE_AS_OBJECT) == 0) {
            throw cannotSerialize(table, "excessively sparse array");
        }
        return isSparse ? 0 : maxIndex;
    }

    private static ScriptError cannotSerialize(Object value, String reason) {
        return new ScriptError("Cannot serialise " + Values.typeOf(value) + ": " + reason);
    }
}
