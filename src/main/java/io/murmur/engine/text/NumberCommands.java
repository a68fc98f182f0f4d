package io.murmur.engine.text;

import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;

/// Implements the commands that treat a string as a number, such as `INCR` and `INCRBYFLOAT`.
public final class NumberCommands {

    private static final String OVERFLOW = "increment or decrement would overflow";

    private NumberCommands() {}

    static void addTo(NameTable<Command> commands) {
        commands.put("INCR", call -> add(call, 1));
        commands.put("DECR", call -> add(call, -1));
        commands.put("INCRBY", call -> add(call, call.request().number(2)));
        commands.put("DECRBY", NumberCommands::subtract);
        commands.put("INCRBYFLOAT", NumberCommands::addFloat);
    }

    private static Reply subtract(Invocation call) {
        long amount = call.request().number(2);
        if (amount == Long.MIN_VALUE) {
            throw new CommandError("decrement would overflow");
        }
        return add(call, -amount);
    }

    private static Reply add(Invocation call, long amount) {
        Key key = call.key(1);
        Item oldItem = call.workspace().find(key);
        long number = oldItem == null
                ? 0
                : Request.ofBytes(call.text(key, oldItem).bytes()).number(0);
        long sum = sumOf(number, amount);
        call.replaceKeepingExpiry(key, oldItem, Long.toString(sum).getBytes(StandardCharsets.US_ASCII), "incrby");
        call.workspace().effects().add(key, amount);
        return Reply.number(sum);
    }

    private static Reply addFloat(Invocation call) {
        Key key = call.key(1);
        Value oldValue = call.text(key);
        ExtendedReal number = oldValue == null ? ExtendedReal.ZERO : ExtendedReal.parse(oldValue.bytes());
        byte[] text = sumOf(number, ExtendedReal.parse(call.request().bytesAt(2)));
        call.replaceKeepingExpiry(key, text, "incrbyfloat");
        call.workspace().effects().addFraction(key, text);
        return Reply.bulk(text);
    }

    /// Adds two integers, and throws [CommandError] on overflow.
    public static long sumOf(long number, long amount) {
        long sum = number + amount;
        // The addition has overflowed if the sign of the sum differs from the signs of both operands.
        if (((number ^ sum) & (amount ^ sum)) < 0) {
            throw new CommandError(OVERFLOW);
        }
        return sum;
    }

    /// Adds two numbers and returns the sum as text. Throws [CommandError] if the sum is not finite.
    public static byte[] sumOf(ExtendedReal number, ExtendedReal amount) {
        ExtendedReal sum = number.plus(amount);
        if (sum.isInfinite()) {
            throw new CommandError("increment would produce NaN or Infinity");
        }
        return sum.toString().getBytes(StandardCharsets.US_ASCII);
    }
}
