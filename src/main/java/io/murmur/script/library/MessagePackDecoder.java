package io.murmur.script.library;

import static io.murmur.script.lua.Values.NIL;

import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;

/// Decodes MessagePack values for `cmsgpack`. As in Redis, binary and extension types are errors. The input is
/// untrusted, so every length in it is checked.
final class MessagePackDecoder {
    private final String bytes;
    private final Budget budget;
    private int offset;

    MessagePackDecoder(String bytes, int offset, Budget budget) {
        this.bytes = bytes;
        this.offset = offset;
        this.budget = budget;
    }

    int offset() {
        return offset;
    }

    Object read() {
        budget.chargeSteps(3);
        int type = (int) readUnsigned(1);
        // A small integer, from -32 to 127, is its own type byte.
        if (type < 0x80 || type >= 0xe0) {
            return (double) (byte) type;
        }
        // Short maps (0x80), arrays (0x90) and strings (0xa0) have their length in the low bits of the type byte.
        if (type < 0xc0) {
            return type < 0xa0 ? table(type & 0xf, type < 0x90) : readString(type & 0x1f);
        }
        // In order: nil, booleans, floats, unsigned and signed integers, strings, arrays and maps. Within a group,
        // each next type byte doubles the size of the number or of the length field.
        return switch (type) {
            case 0xc0 -> NIL;
            case 0xc2, 0xc3 -> type == 0xc3;
            case 0xca -> (double) Float.intBitsToFloat((int) readUnsigned(4));
            case 0xcb -> Double.longBitsToDouble(readUnsigned(8));
            case 0xcc, 0xcd, 0xce, 0xcf -> Numbers.fromUnsigned(readUnsigned(1 << (type - 0xcc)));
            case 0xd0 -> (double) (byte) readUnsigned(1);
            case 0xd1 -> (double) (short) readUnsigned(2);
            case 0xd2 -> (double) (int) readUnsigned(4);
            case 0xd3 -> (double) readUnsigned(8);
            case 0xd9, 0xda, 0xdb -> readString(readUnsigned(1 << (type - 0xd9)));
            case 0xdc, 0xdd -> table(readUnsigned(2 << (type - 0xdc)), false);
            case 0xde, 0xdf -> table(readUnsigned(2 << (type - 0xde)), true);
            default -> throw new ScriptError("Bad data format in input.");
        };
    }

    private void requireRemaining(long length) {
        if (length > bytes.length() - offset) {
            throw new ScriptError("Missing bytes in input.");
        }
    }

    private long readUnsigned(int size) {
        requireRemaining(size);
        long number = 0;
        for (int i = 0; i < size; i++) {
            number = (number << Byte.SIZE) | bytes.charAt(offset++);
        }
        return number;
    }

    private String readString(long length) {
        requireRemaining(length);
        int start = offset;
        offset += (int) length;
        return budget.chargeString(bytes.substring(start, offset));
    }

    private Table table(long count, boolean isMap) {
        budget.enter();
        Table table = new Table(budget);
        for (long i = 1; i <= count; i++) {
            Object key = isMap ? read() : Double.valueOf((double) i);
            table.put(key, read());
        }
        budget.leave();
        return table;
    }
}
