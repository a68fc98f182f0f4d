package io.murmur.engine.bits;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Implements `BITFIELD key [GET type offset | [OVERFLOW WRAP | SAT | FAIL] SET type offset value | INCRBY type
/// offset amount]...`.
///
/// All operations are parsed before the first one is executed, so a syntax error changes nothing.
final class BitFieldCommand {

    private enum Action {
        GET,
        SET,
        INCRBY
    }

    /// The ways to handle a number that does not fit into its field.
    private enum Overflow {
        WRAP,
        SAT,
        FAIL
    }

    private record Operation(Action action, BitNumber field, long offset, BigInteger operand, Overflow overflow) {
        int firstByte() {
            return (int) (offset / Byte.SIZE);
        }

        /// Returns the index of the first byte after the field.
        int endByte() {
            return (int) Math.ceilDiv(offset + field.bits(), Byte.SIZE);
        }
    }

    private BitFieldCommand() {}

    static Reply run(Invocation call, boolean isReadOnly) {
        List<Operation> operations = parse(call);
        boolean hasWrites = operations.stream().anyMatch(operation -> operation.action() != Action.GET);
        if (hasWrites && isReadOnly) {
            throw new CommandError("BITFIELD_RO only supports the GET subcommand");
        }
        StoredString string = call.string(call.key(1));
        // As in Redis, the string grows even for an operation that then fails.
        int length = operations.stream()
                .filter(operation -> operation.action() != Action.GET)
                .mapToInt(Operation::endByte)
                .max()
                .orElse(0);
        if (length > string.length()) {
            string.write(length, Value.EMPTY.bytes());
        }
        List<Reply> replies = new ArrayList<>(operations.size());
        for (Operation operation : operations) {
            byte[] before = string.read(operation.firstByte(), operation.endByte());
            byte[] after = before.clone();
            replies.add(execute(operation, after));
            if (!Arrays.equals(before, after)) {
                string.write(operation.firstByte(), after);
            }
        }
        string.save("setbit");
        return new Reply.Array(replies);
    }

    /// Applies one operation and returns its reply.
    ///
    /// @param bytes the bytes that contain the field. They are modified in place
    private static Reply execute(Operation operation, byte[] bytes) {
        BitNumber field = operation.field();
        long offset = operation.offset() % Byte.SIZE;
        BigInteger oldValue = field.read(bytes, offset);
        if (operation.action() == Action.GET) {
            return Reply.number(oldValue.longValue());
        }
        BigInteger unboundedValue =
                operation.action() == Action.SET ? operation.operand() : oldValue.add(operation.operand());
        boolean fits = field.canRepresent(unboundedValue);
        if (!fits && operation.overflow() == Overflow.FAIL) {
            return Replies.NULL;
        }
        BigInteger newValue = fits || operation.overflow() == Overflow.WRAP
                ? field.wrap(unboundedValue)
                : field.saturate(unboundedValue);
        field.write(bytes, offset, newValue);
        // SET replies with the previous value, and INCRBY with the new one.
        return Reply.number((operation.action() == Action.SET ? oldValue : newValue).longValue());
    }

    private static List<Operation> parse(Invocation call) {
        Request request = call.request();
        List<Operation> operations = new ArrayList<>();
        Overflow overflow = Overflow.WRAP;
        for (int i = 2; i < request.size(); ) {
            int remainingArguments = request.size() - i - 1;
            if (request.is(i, "OVERFLOW") && remainingArguments >= 1) {
                overflow = parseOverflow(request, i + 1);
                i += 2;
                continue;
            }
            Action action = request.is(i, "GET") && remainingArguments >= 2
                    ? Action.GET
                    : request.is(i, "SET") && remainingArguments >= 3
                            ? Action.SET
                            : request.is(i, "INCRBY") && remainingArguments >= 3 ? Action.INCRBY : null;
            if (action == null) {
                throw Invocation.syntaxError();
            }
            BitNumber field = BitNumber.parse(request.text(i + 1));
            long offset = parseOffset(call, i + 2, field);
            BigInteger operand = BigInteger.ZERO;
            if (action != Action.GET) {
                long argument = request.number(i + 3);
                operand = action == Action.SET ? field.convertArgument(argument) : BigInteger.valueOf(argument);
            }
            operations.add(new Operation(action, field, offset, operand, overflow));
            i += action == Action.GET ? 3 : 4;
        }
        return operations;
    }

    private static Overflow parseOverflow(Request request, int index) {
        for (Overflow overflow : Overflow.values()) {
            if (request.is(index, overflow.name())) {
                return overflow;
            }
        }
        throw new CommandError("Invalid OVERFLOW type specified");
    }

    /// Parses a bit offset. With the prefix `#`, the number counts whole fields instead of bits.
    private static long parseOffset(Invocation call, int index, BitNumber field) {
        byte[] argument = call.request().bytesAt(index);
        boolean isFieldIndex = argument.length > 0 && argument[0] == '#';
        Request withoutPrefix =
                Request.ofBytes(isFieldIndex ? Arrays.copyOfRange(argument, 1, argument.length) : argument);
        long number = BitCommands.checkedOffset(withoutPrefix.number(0, BitCommands.BAD_OFFSET));
        return isFieldIndex ? BitCommands.checkedOffset(number * field.bits()) : number;
    }
}
