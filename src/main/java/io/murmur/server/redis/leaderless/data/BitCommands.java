package io.murmur.server.redis.leaderless.data;

import io.murmur.engine.bits.BitRange;
import io.murmur.engine.bits.Bits;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;

/// Implements `GETBIT`, `BITCOUNT` and `BITPOS` for leaderless (`active` and `passive`) keys. Each command reads the
/// whole value.
final class BitCommands {

    private static final long OFFSET_MAX = (1L << 32) - 1;
    private static final Reply ONE = Reply.number(1);
    private static final Reply NOT_FOUND = Reply.number(-1);

    private final DataDependencies dependencies;

    BitCommands(DataDependencies dependencies) {
        this.dependencies = dependencies;
    }

    /// Registers the handlers of these commands in `registry`.
    void registerIn(CommandRegistry registry) {
        registry.serve("GETBIT", this::getBit).serve("BITCOUNT", this::bitCount).serve("BITPOS", this::bitPos);
    }

    private void getBit(Call call) {
        long offset = parseOffset(call.request());
        dependencies.readValue(call, value -> value != null && Bits.isSet(value.bytes(), offset) ? ONE : Replies.ZERO);
    }

    private static long parseOffset(Request request) {
        try {
            long offset = request.number(2);
            if (offset >= 0 && offset <= OFFSET_MAX) {
                return offset;
            }
        } catch (CommandError _) {
            // Redis uses the same error message for an offset that is not a number and for one that is out of range.
        }
        throw new CommandError("bit offset is not an integer or out of range");
    }

    private void bitCount(Call call) {
        BitRange range = BitRange.parseBitCount(call.request());
        dependencies.readValue(call, value -> {
            int length = value == null ? 0 : value.length();
            return value == null || range.isInverted()
                    ? Replies.ZERO
                    : Reply.number(Bits.count(value.bytes(), range.startBit(length), range.endBit(length)));
        });
    }

    /// Implements `BITPOS`. All bits past the end of the value count as 0, unless the client specified the end of the
    /// range.
    private void bitPos(Call call) {
        Request request = call.request();
        long bit = request.number(2);
        if (bit != 0 && bit != 1) {
            throw new CommandError("The bit argument must be 1 or 0.");
        }
        BitRange range = BitRange.parseBitPos(request);
        dependencies.readValue(call, value -> {
            if (value == null) {
                return bit == 0 ? Replies.ZERO : NOT_FOUND;
            }
            long from = range.startBit(value.length());
            long to = range.endBit(value.length());
            long position = Bits.find(value.bytes(), bit == 1, from, to);
            // The value has only one bits in the range, so the first zero bit is the one just past its end.
            boolean isPastEnd = position < 0 && bit == 0 && from < to && !range.hasEnd();
            return Reply.number(isPastEnd ? to : position);
        });
    }
}
