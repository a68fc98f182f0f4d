package io.murmur.engine.bits;

import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Implements the commands that treat a string as a bitmap. Bit 0 is the most significant bit of the first byte.
public final class BitCommands {

    static final String BAD_OFFSET = "bit offset is not an integer or out of range";

    private static final long OFFSET_MAX = (1L << 32) - 1;
    private static final Reply ONE = Reply.number(1);
    private static final Reply NOT_FOUND = Reply.number(-1);
    private static final byte[] EMPTY_BYTES = new byte[0];

    private BitCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("GETBIT", BitCommands::get);
        commands.put("SETBIT", BitCommands::set);
        commands.put("BITCOUNT", BitCommands::count);
        commands.put("BITPOS", BitCommands::find);
        commands.put("BITOP", BitCommands::combine);
        commands.put("BITFIELD", call -> BitFieldCommand.run(call, false));
        commands.put("BITFIELD_RO", call -> BitFieldCommand.run(call, true));
    }

    private static byte[] bytesOf(@Nullable Value value) {
        return value == null ? EMPTY_BYTES : value.bytes();
    }

    /// Parses the bit offset in argument `index`.
    private static long parseOffset(Invocation call, int index) {
        return checkedOffset(call.request().number(index, BAD_OFFSET));
    }

    /// Returns `offset` if it is a bit offset that Redis accepts. This check is enough for a read. A write must also
    /// stay within the length limit of strings.
    static long checkedOffset(long offset) {
        if (offset < 0 || offset > OFFSET_MAX) {
            throw new CommandError(BAD_OFFSET);
        }
        return offset;
    }

    private static Reply get(Invocation call) {
        long offset = parseOffset(call, 2);
        int byteIndex = (int) (offset / Byte.SIZE);
        return Bits.isSet(call.string(call.key(1)).read(byteIndex, byteIndex + 1), offset % Byte.SIZE)
                ? ONE
                : Replies.ZERO;
    }

    private static Reply set(Invocation call) {
        long offset = parseOffset(call, 2);
        String badBit = "bit is not an integer or out of range";
        long bit = call.request().number(3, badBit);
        if (bit != 0 && bit != 1) {
            throw new CommandError(badBit);
        }
        StoredString string = call.string(call.key(1));
        int byteIndex = (int) (offset / Byte.SIZE);
        byte oldByte = string.read(byteIndex, byteIndex + 1)[0];
        int mask = 0x80 >>> (offset % Byte.SIZE);
        byte newByte = (byte) (bit == 1 ? oldByte | mask : oldByte & ~mask);
        // Clearing a bit after the end changes no byte, but must still extend the string.
        if (newByte != oldByte || byteIndex >= string.length()) {
            string.write(byteIndex, new byte[] {newByte});
            string.save("setbit");
        }
        return (oldByte & mask) != 0 ? ONE : Replies.ZERO;
    }

    private static Reply count(Invocation call) {
        BitRange range = BitRange.parseBitCount(call.request());
        StoredString string = call.string(call.key(1));
        int length = string.length();
        return length == 0 || range.isInverted()
                ? Replies.ZERO
                : Reply.number(StoredBits.count(string, range.startBit(length), range.endBit(length)));
    }

    /// Executes `BITPOS`. Unless the client gave an end, the search treats the bits after the end of the string as
    /// 0.
    private static Reply find(Invocation call) {
        long bit = call.request().number(2);
        if (bit != 0 && bit != 1) {
            throw new CommandError("The bit argument must be 1 or 0.");
        }
        BitRange range = BitRange.parseBitPos(call.request());
        StoredString string = call.string(call.key(1));
        if (!string.exists()) {
            return bit == 0 ? Replies.ZERO : NOT_FOUND;
        }
        long from = range.startBit(string.length());
        long to = range.endBit(string.length());
        long found = StoredBits.find(string, bit == 1, from, to);
        boolean isPastEnd = found < 0 && bit == 0 && from < to && !range.hasEnd();
        return Reply.number(isPastEnd ? to : found);
    }

    /// Executes `BITOP operation destination key...`. Shorter strings are padded with zeros.
    private static Reply combine(Invocation call) {
        Request request = call.request();
        boolean isNot = request.is(1, "NOT");
        boolean isAnd = request.is(1, "AND");
        boolean isOr = request.is(1, "OR");
        if (!isNot && !isAnd && !isOr && !request.is(1, "XOR")) {
            throw Invocation.syntaxError();
        } else if (isNot && request.size() != 4) {
            throw new CommandError("BITOP NOT must be called with a single source key.");
        }
        byte[] result = bytesOf(call.text(call.key(3))).clone();
        // Load one source at a time, because all sources together may not fit into the heap.
        for (int i = 4; i < request.size(); i++) {
            byte[] source = bytesOf(call.text(call.key(i)));
            result = source.length > result.length ? Arrays.copyOf(result, source.length) : result;
            for (int byteIndex = 0; byteIndex < result.length; byteIndex++) {
                int sourceByte = byteIndex < source.length ? source[byteIndex] : 0;
                result[byteIndex] = (byte)
                        (isAnd
                                ? result[byteIndex] & sourceByte
                                : isOr ? result[byteIndex] | sourceByte : result[byteIndex] ^ sourceByte);
            }
        }
        int length = result.length;
        for (int byteIndex = 0; isNot && byteIndex < length; byteIndex++) {
            result[byteIndex] = (byte) ~result[byteIndex];
        }
        Key destination = call.key(2);
        if (length == 0) {
            call.delete(destination);
        } else {
            call.set(destination, result, Item.NEVER);
        }
        return Reply.number(length);
    }
}
