package io.murmur.engine.text;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import org.jspecify.annotations.Nullable;

/// The options of `SET` and `MSETEX`, for all protocols. Both have `[NX | XX] [EX seconds | PX millis | EXAT seconds |
/// PXAT millis | KEEPTTL]`. `SET` also has `GET`, and a [ValueCondition] with its operand.
public final class SetOptions {

    static final int INDEX_IN_SET = 3;

    private boolean ifAbsent;
    private boolean ifPresent;
    private boolean returnsOld;
    private boolean keepsTtl;
    private @Nullable Expiry unit;
    private int timeIndex;
    private @Nullable ValueCondition condition;
    private int operandIndex;

    private SetOptions(Request request, int optionsIndex) {
        for (int i = optionsIndex; i < request.size(); i++) {
            Expiry option = Expiry.parseOption(request, i);
            if (request.is(i, "NX") && !ifPresent) {
                ifAbsent = true;
            } else if (request.is(i, "XX") && !ifAbsent) {
                ifPresent = true;
            } else if (request.is(i, "GET")) {
                returnsOld = true;
            } else if (request.is(i, "KEEPTTL") && unit == null) {
                keepsTtl = true;
            } else if (option != null && !keepsTtl && (unit == null || unit == option) && i + 1 < request.size()) {
                unit = option;
                timeIndex = ++i;
            } else {
                parseCondition(request, i++);
            }
        }
    }

    /// As in Redis, a condition may be repeated, but must not follow another condition, `NX` or `XX`.
    private void parseCondition(Request request, int index) {
        ValueCondition option = ValueCondition.parseOption(request, index);
        boolean hasOther = ifAbsent || ifPresent || (condition != null && condition != option);
        if (option == null || hasOther || index + 1 == request.size()) {
            throw Invocation.syntaxError();
        }
        condition = option;
        operandIndex = index + 1;
    }

    /// Parses the options of a `SET`.
    ///
    /// @throws CommandError if they are invalid
    public static SetOptions ofSet(Request request) {
        return new SetOptions(request, INDEX_IN_SET);
    }

    /// Parses the options of an `MSETEX`.
    ///
    /// @throws CommandError if they, or the number of keys, are invalid
    public static SetOptions ofMsetEx(Request request) {
        SetOptions options = new SetOptions(request, 2 + 2 * TextCommands.parsePairCount(request));
        if (options.returnsOld || options.condition != null) {
            throw Invocation.syntaxError();
        }
        return options;
    }

    /// Returns whether a `SET` or `MSETEX` is valid, and [decides on the old value][#readsValue].
    public static boolean readsValue(Request request) {
        try {
            return (request.is(0, "SET") ? ofSet(request) : ofMsetEx(request)).readsValue();
        } catch (CommandError _) {
            // The command fails when it is executed.
            return false;
        }
    }

    /// Returns whether the reply, or whether anything is written, depends on the old value.
    public boolean readsValue() {
        return ifAbsent || ifPresent || returnsOld || condition != null;
    }

    public boolean keepsTtl() {
        return keepsTtl;
    }

    /// Returns the option that sets an expiry time, or null if there is none.
    public @Nullable Expiry unit() {
        return unit;
    }

    /// Returns the index of the argument that follows [#unit].
    public int timeIndex() {
        return timeIndex;
    }

    boolean returnsOld() {
        return returnsOld;
    }

    long parseExpiry(Invocation call) {
        return unit == null ? Item.NEVER : unit.parseValueExpiry(call, timeIndex);
    }

    boolean allows(Invocation call, Key key) {
        // XX fails on a missing key, and NX on an existing one.
        return !(call.workspace().has(key) ? ifAbsent : ifPresent)
                && (condition == null || condition.holds(call, call.string(key), operandIndex));
    }
}
