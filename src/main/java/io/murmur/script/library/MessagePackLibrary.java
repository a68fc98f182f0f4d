package io.murmur.script.library;

import io.murmur.script.lua.Arguments;
import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.Output;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.util.ArrayList;
import java.util.List;

/// Implements the Lua library `cmsgpack`. An instance encodes the values of one call. The type bytes are defined in
/// the MessagePack specification.
final class MessagePackLibrary {
    /// The maximum nesting depth. As in Redis, a table that is nested more deeply is encoded as nil.
    private static final int DEPTH_MAX = 16;

    private final Budget budget;
    private final Output out;

    private MessagePackLibrary(Budget budget) {
        this.budget = budget;
        this.out = new Output(budget);
    }

    static void addTo(Table library) {
        library.define("_NAME", "cmsgpack");
        library.define("_VERSION", "lua-cmsgpack 0.4.0");
        library.function("pack", MessagePackLibrary::pack);
        library.multiResultFunction("unpack", args -> unpack(args, 0, 0));
        library.multiResultFunction("unpack_one", args -> unpack(args, 1, args.integer(1, 0)));
        library.multiResultFunction("unpack_limit", args -> unpack(args, args.integer(1), args.integer(2, 0)));
    }

    /// Decodes values. If a limit or an offset is given, the first result is the offset of the remaining input, or
    /// -1 at the end.
    private static Object[] unpack(Arguments args, int limit, int offset) {
        String bytes = args.text(0);
        if (offset < 0 || limit < 0) {
            throw new ScriptError(
                    "Invalid request to unpack with offset of " + offset + " and limit of " + limit + ".");
        }
        if (offset > bytes.length()) {
            throw new ScriptError("Start offset " + offset + " greater than input length " + bytes.length() + ".");
        }
        boolean decodesAll = limit == 0 && offset == 0;
        MessagePackDecoder decoder = new MessagePackDecoder(bytes, offset, args.budget());
        List<Object> values = new ArrayList<>();
        while (decoder.offset() < bytes.length() && (decodesAll || values.size() < limit)) {
            if (values.size() == Values.COUNT_MAX) {
                throw new ScriptError("too many return values at once; use unpack_one or unpack_limit instead.");
            }
            args.budget().allocate(0);
            values.add(decoder.read());
        }
        if (!decodesAll) {
            values.addFirst(decoder.offset() == bytes.length() ? -1.0 : decoder.offset());
        }
        return values.toArray();
    }

    private static String pack(Arguments args) {
        args.require(args.size() > 0, -1, "MessagePack pack needs input.");
        MessagePackLibrary encoder = new MessagePackLibrary(args.budget());
        for (int i = 0; i < args.size(); i++) {
            encoder.write(args.at(i), 0);
        }
        return encoder.out.toString();
    }

    private void write(Object value, int depth) {
        budget.chargeSteps(2);
        switch (value) {
            case String text -> writeText(text);
            case Double number -> writeNumber(number);
            case Boolean flag -> writeHeader(flag ? 0xc3 : 0xc2, 0, 0);
            case Table table when depth < DEPTH_MAX -> writeTable(table, depth + 1);
            default -> writeHeader(0xc0, 0, 0);
        }
    }

    /// Writes a type byte, followed by `number` as a big-endian integer of `size` bytes.
    private void writeHeader(int type, long number, int size) {
        out.add((char) type).addInteger(number, size, true);
    }

    /// Writes `type` and a 16-bit length. If the length does not fit, writes `type + 1` and a 32-bit length.
    private void writeLongHeader(int type, int length) {
        if (length <= 0xffff) {
            writeHeader(type, length, 2);
        } else {
            writeHeader(type + 1, length, 4);
        }
    }

    private void writeText(String text) {
        if (text.length() < 32) {
            writeHeader(0xa0 | text.length(), 0, 0);
        } else if (text.length() <= 0xff) {
            writeHeader(0xd9, text.length(), 1);
        } else {
            writeLongHeader(0xda, text.length());
        }
        out.add(text);
    }

    private void writeNumber(double number) {
        long whole = Numbers.toLong(number);
        if ((double) whole == number) {
            writeInteger(whole);
        } else if ((float) number == number) {
            writeHeader(0xca, Float.floatToRawIntBits((float) number), 4);
        } else {
            writeHeader(0xcb, Double.doubleToRawLongBits(number), 8);
        }
    }

    private void writeInteger(long number) {
        if (number >= -32 && number < 128) {
            out.addInteger(number, 1, true);
            return;
        }
        // Choose the smallest of 1, 2, 4 and 8 bytes that holds the number. A negative number also needs its sign
        // bit.
        int bits = Long.SIZE - Long.numberOfLeadingZeros(number < 0 ? ~number << 1 : number);
        int sizeLog2 = 0;
        while ((Byte.SIZE << sizeLog2) < bits) {
            sizeLog2++;
        }
        writeHeader((number < 0 ? 0xd0 : 0xcc) + sizeLog2, number, 1 << sizeLog2);
    }

    private void writeTable(Table table, int depth) {
        int count = 0;
        int maxIndex = 0;
        for (int position = table.nextPosition(0); position >= 0; position = table.nextPosition(position + 1)) {
            int index = Table.indexOf(table.keyAt(position));
            maxIndex = index == 0 ? Integer.MAX_VALUE : Math.max(maxIndex, index);
            count++;
        }
        // A table is an array if its keys are exactly 1 to `count`. Any other key has made the maximum too large.
        boolean isArray = maxIndex == count;
        if (count < 16) {
            writeHeader((isArray ? 0x90 : 0x80) | count, 0, 0);
        } else {
            writeLongHeader(isArray ? 0xdc : 0xde, count);
        }
        if (isArray) {
            for (int i = 1; i <= count; i++) {
                write(table.get(i), depth);
            }
            return;
        }
        for (int position = table.nextPosition(0); position >= 0; position = table.nextPosition(position + 1)) {
            write(table.keyAt(position), depth);
            write(table.valueAt(position), depth);
        }
    }
}
