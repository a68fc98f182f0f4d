package io.murmur.script.library;

import io.murmur.script.lua.Arguments;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.Output;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.util.ArrayList;
import java.util.List;

/// Implements the Lua library `struct`, with the type sizes and the byte order of x86-64. An instance parses the
/// format string of one call.
final class StructLibrary {
    private static final int INTEGER_BYTES_MAX = 32;

    private final Arguments args;
    private final String format;
    private int position;
    private boolean isBigEndian;
    private int alignment = 1;
    /// The format letter of the current field. [#size] is the size of that field in bytes.
    private char type;
    private int size;

    private StructLibrary(Arguments args) {
        this.args = args;
        this.format = args.text(0);
        args.budget().chargeSteps(3L * format.length());
    }

    static void addTo(Table library) {
        library.function("pack", args -> new StructLibrary(args).pack());
        library.multiResultFunction("unpack", args -> new StructLibrary(args).unpack());
        library.function("size", args -> new StructLibrary(args).totalSize());
    }

    /// Advances to the next field, and applies the options that precede it. Returns false at the end of the format.
    private boolean nextField() {
        while (position < format.length()) {
            type = format.charAt(position++);
            switch (type) {
                case ' ' -> {}
                case '<', '>' -> isBigEndian = type == '>';
                case '!' -> readAlignment();
                default -> {
                    size = readSize();
                    return true;
                }
            }
        }
        return false;
    }

    private void readAlignment() {
        alignment = readNumber(Long.BYTES);
        if (Integer.bitCount(alignment) != 1) {
            throw new ScriptError("alignment " + alignment + " is not a power of 2");
        }
    }

    private int readSize() {
        return switch (type) {
            case 's' -> 0;
            case 'b', 'B', 'x' -> 1;
            case 'h', 'H' -> 2;
            case 'f' -> 4;
            case 'l', 'L', 'T', 'd' -> 8;
            case 'c' -> readNumber(1);
            case 'i', 'I' -> {
                int bytes = readNumber(Integer.BYTES);
                if (bytes > INTEGER_BYTES_MAX) {
                    throw new ScriptError("integral size " + bytes + " is larger than limit of " + INTEGER_BYTES_MAX);
                }
                yield bytes;
            }
            default -> throw args.badArgument(0, "invalid format option '" + type + "'");
        };
    }

    private int readNumber(int defaultValue) {
        int start = position;
        long number = 0;
        while (position < format.length() && Character.isDigit(format.charAt(position))) {
            number = number * 10 + format.charAt(position++) - '0';
            if (number > Integer.MAX_VALUE) {
                throw new ScriptError("integral size overflow");
            }
        }
        return position == start ? defaultValue : (int) number;
    }

    /// Returns the number of padding bytes that align the current field, if it would start at `offset`.
    private int paddingAt(long offset) {
        int unit = Math.min(size, alignment);
        return size == 0 || type == 'c' ? 0 : (int) (unit - (offset & (unit - 1))) & (unit - 1);
    }

    private double totalSize() {
        long total = 0;
        while (nextField()) {
            args.require(type != 's', 0, "option 's' has no fixed size");
            args.require(type != 'c' || size > 0, 0, "option 'c0' has no fixed size");
            total += paddingAt(total) + (long) size;
        }
        return (double) total;
    }

    private String pack() {
        Output out = new Output(args.budget());
        int argumentIndex = 1;
        while (nextField()) {
            out.addInteger(0, paddingAt(out.length()), false);
            switch (type) {
                case 'x' -> out.add('\0');
                case 's' -> out.add(args.text(argumentIndex++)).add('\0');
                case 'c' -> {
                    String text = args.text(argumentIndex++);
                    args.require(text.length() >= size, argumentIndex, "string too short");
                    out.add(size == 0 ? text : text.substring(0, size));
                }
                case 'f' ->
                    out.addInteger(Float.floatToRawIntBits((float) args.number(argumentIndex++)), size, isBigEndian);
                case 'd' -> out.addInteger(Double.doubleToRawLongBits(args.number(argumentIndex++)), size, isBigEndian);
                default -> out.addInteger(Numbers.toUnsigned(args.number(argumentIndex++)), size, isBigEndian);
            }
        }
        return out.toString();
    }

    private Object[] unpack() {
        String bytes = args.text(1);
        long offset = args.integer(2, 1) - 1L;
        args.require(offset >= 0, 2, "offset must be 1 or greater");
        List<Object> values = new ArrayList<>();
        while (nextField()) {
            offset += paddingAt(offset);
            if (type == 'c' && size == 0) {
                size = takeLength(values);
            }
            args.require(size >= 0 && offset + size <= bytes.length(), 1, "data string too short");
            if (values.size() == Values.COUNT_MAX) {
                throw new ScriptError("stack overflow (too many results)");
            }
            if (type != 'x') {
                values.add(readField(bytes, (int) offset));
            }
            args.budget().allocate(size);
            offset += size;
        }
        // The last result is the position of the first unread byte, counted from 1.
        values.add(offset + 1.0);
        return values.toArray();
    }

    /// Returns the length of a `c0` field. The length is the previous value, which is removed from the results.
    private int takeLength(List<Object> values) {
        Double length = values.isEmpty() ? null : Values.asNumber(values.removeLast(), args.budget());
        if (length == null) {
            throw new ScriptError("format 'c0' needs a previous size");
        }
        return Math.clamp(Numbers.toUnsigned(length), -1, Integer.MAX_VALUE);
    }

    private Object readField(String bytes, int offset) {
        if (type == 'c') {
            return bytes.substring(offset, offset + size);
        }
        if (type == 's') {
            int end = bytes.indexOf(0, offset);
            if (end < 0) {
                args.budget().chargeScan(bytes.length());
                throw new ScriptError("unfinished string in data");
            }
            size = end + 1 - offset;
            return bytes.substring(offset, end);
        }
        long bits = 0;
        for (int i = 0; i < size; i++) {
            bits = (bits << Byte.SIZE) | bytes.charAt(offset + (isBigEndian ? i : size - 1 - i));
        }
        int unusedBits = Math.max(0, Long.SIZE - Byte.SIZE * size);
        return switch (type) {
            case 'f' -> (double) Float.intBitsToFloat((int) bits);
            case 'd' -> Double.longBitsToDouble(bits);
            // The two shifts extend the sign.
            case 'b', 'h', 'i', 'l' -> (double) ((bits << unusedBits) >> unusedBits);
            default -> Numbers.fromUnsigned(bits);
        };
    }
}
