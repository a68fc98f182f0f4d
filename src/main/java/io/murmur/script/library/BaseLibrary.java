package io.murmur.script.library;

import static io.murmur.script.lua.Values.NIL;

import io.murmur.script.lua.Arguments;
import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Builtin;
import io.murmur.script.lua.Callable;
import io.murmur.script.lua.Compiler;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.Output;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.util.Arrays;

/// Implements the global functions of Lua, such as `pairs`, `tonumber` and `pcall`.
final class BaseLibrary {
    private static final int SOURCE_NAME_LENGTH_MAX = 43;

    private BaseLibrary() {}

    static void addTo(Table globals, Budget budget) {
        Builtin next = new Builtin("next", args -> args.table(0).next(args.at(1)), budget);
        Builtin nextElement = new Builtin("ipairs", BaseLibrary::nextElement, budget);
        globals.define("_G", globals);
        globals.define("_VERSION", "Lua 5.1");
        globals.define("next", next);
        globals.multiResultFunction("pairs", args -> Values.of(next, args.table(0), NIL));
        globals.multiResultFunction("ipairs", args -> Values.of(nextElement, args.table(0), 0.0));
        globals.function("type", args -> Values.typeOf(args.required(0)));
        globals.function("tostring", BaseLibrary::toText);
        globals.function("tonumber", BaseLibrary::toNumber);
        globals.multiResultFunction("select", BaseLibrary::select);
        globals.multiResultFunction("unpack", BaseLibrary::unpack);
        globals.function("rawequal", args -> Values.areEqual(args.required(0), args.required(1), budget));
        globals.function("rawget", args -> args.table(0).get(args.required(1)));
        globals.function("rawset", args -> {
            args.table(0).put(args.required(1), args.required(2));
            return args.at(0);
        });
        globals.function("getmetatable", BaseLibrary::getMetatable);
        globals.function("setmetatable", BaseLibrary::setMetatable);
        globals.multiResultFunction("assert", BaseLibrary::assertTrue);
        globals.function("error", args -> {
            throw error(args);
        });
        globals.multiResultFunction("pcall", BaseLibrary::protectedCall);
        globals.multiResultFunction("xpcall", BaseLibrary::callWithHandler);
        globals.multiResultFunction("loadstring", args -> load(args, args.text(0), args.text(0)));
        globals.multiResultFunction("load", args -> load(args, readPieces(args), "=(load)"));
        // These functions do nothing, because the JVM collects the garbage.
        globals.function("collectgarbage", _ -> 0.0);
        globals.function("gcinfo", _ -> 0.0);
    }

    private static Object[] nextElement(Arguments args) {
        int index = args.integer(1) + 1;
        Object value = args.table(0).get(index);
        return Values.isNil(value) ? Values.of() : Values.of((double) index, value);
    }

    private static Object toText(Arguments args) {
        Object value = args.required(0);
        Object handler = args.lua().metamethod(value, "__tostring");
        if (!Values.isNil(handler)) {
            return args.lua().apply(handler, value);
        }
        return switch (value) {
            case String _, Double _ -> args.text(0);
            case Boolean flag -> flag.toString();
            case Table table -> args.budget().chargeString("table: 0x" + Integer.toHexString(table.identity()));
            case Callable function ->
                args.budget().chargeString("function: 0x" + Integer.toHexString(function.identity()));
            default -> Values.isNil(value) ? "nil" : "userdata: (nil)";
        };
    }

    private static Object toNumber(Arguments args) {
        int base = args.integer(1, 10);
        if (base == 10) {
            Double number = Values.asNumber(args.required(0), args.budget());
            return number == null ? NIL : number;
        }
        args.budget().chargeSteps(args.text(0).length());
        String digits = Numbers.trim(args.text(0));
        args.require(base >= 2 && base <= Character.MAX_RADIX, 1, "base out of range");
        // This follows strtoul in C: a minus sign negates modulo 2^64, unless the digits overflow.
        boolean isNegative = digits.startsWith("-");
        int signLength = isNegative || digits.startsWith("+") ? 1 : 0;
        int start = signLength + (base == 16 && digits.regionMatches(true, signLength, "0x", 0, 2) ? 2 : 0);
        long number = 0;
        boolean overflows = false;
        for (int i = start; i < digits.length(); i++) {
            int digit = Character.digit(digits.charAt(i), base);
            if (digit < 0) {
                return NIL;
            }
            overflows |= Long.compareUnsigned(number, Long.divideUnsigned(-1L - digit, base)) > 0;
            number = overflows ? -1 : number * base + digit;
        }
        return start == digits.length() ? NIL : Numbers.fromUnsigned(isNegative && !overflows ? -number : number);
    }

    private static Object[] select(Arguments args) {
        if (args.at(0) instanceof String text && text.startsWith("#")) {
            return Values.of(args.size() - 1.0);
        }
        int index = args.integer(0);
        int from = index < 0 ? args.size() + index : index;
        args.require(from >= 1, 0, "index out of range");
        return args.from(from);
    }

    private static Object[] unpack(Arguments args) {
        Table table = args.table(0);
        int first = args.integer(1, 1);
        long count = Math.max(0, args.integer(2, table.length()) + 1L - first);
        if (count + args.size() > Values.COUNT_MAX) {
            throw new ScriptError("too many results to unpack");
        }
        args.budget().chargeSteps(count);
        Object[] values = new Object[(int) count];
        Arrays.setAll(values, i -> table.get(first + i));
        return values;
    }

    private static Object getMetatable(Arguments args) {
        Table metatable = args.lua().metatableOf(args.required(0));
        Object substitute = args.lua().metamethod(args.at(0), "__metatable");
        return metatable != null && Values.isNil(substitute) ? metatable : substitute;
    }

    private static Object setMetatable(Arguments args) {
        Table table = args.table(0);
        args.require(args.size() > 1 && (!args.has(1) || args.at(1) instanceof Table), 1, "nil or table expected");
        if (!Values.isNil(args.lua().metamethod(table, "__metatable"))) {
            throw new ScriptError("cannot change a protected metatable");
        }
        table.setMetatable(args.has(1) ? args.table(1) : null);
        return table;
    }

    private static Object[] assertTrue(Arguments args) {
        if (!Values.isTrue(args.required(0))) {
            throw new ScriptError(args.has(1) ? args.text(1) : "assertion failed!");
        }
        return args.from(0);
    }

    private static ScriptError error(Arguments args) {
        int level = args.integer(1, 1);
        String message = Values.asText(args.at(0), args.budget());
        return ScriptError.of(
                message == null || level <= 0 ? args.at(0) : args.lua().errorPrefix(level) + message);
    }

    /// Implements `pcall`. As in Redis, it returns the text of an error reply instead of its table.
    private static Object[] protectedCall(Arguments args) {
        Object function = args.required(0);
        try {
            return Values.prepend(true, args.lua().call(function, args.from(1)));
        } catch (ScriptError error) {
            Object value = caughtValue(error, args);
            return Values.of(
                    false, value instanceof Table table && table.get("err") instanceof String text ? text : value);
        }
    }

    private static Object[] callWithHandler(Arguments args) {
        Object handler = args.required(1);
        Object errorValue;
        try {
            return Values.prepend(true, args.lua().call(args.at(0), Values.of()));
        } catch (ScriptError error) {
            errorValue = caughtValue(error, args);
        }
        try {
            return Values.of(false, args.lua().apply(handler, errorValue));
        } catch (ScriptError handlerError) {
            caughtValue(handlerError, args);
            return Values.of(false, "error in error handling");
        }
    }

    /// Returns the value of a caught error. A message is charged to the memory budget here, when the script
    /// receives it.
    private static Object caughtValue(ScriptError error, Arguments args) {
        return error.value() instanceof String message ? args.budget().chargeString(message) : error.value();
    }

    private static String readPieces(Arguments args) {
        Output source = new Output(args.budget());
        while (args.lua().apply(args.function(0)) instanceof String piece && !piece.isEmpty()) {
            source.add(piece);
        }
        return source.toString();
    }

    private static Object[] load(Arguments args, String source, String defaultName) {
        String name = args.has(1) ? args.text(1) : defaultName;
        String start = name.substring(0, Math.min(name.length(), SOURCE_NAME_LENGTH_MAX))
                .lines()
                .findFirst()
                .orElse("");
        // As in Lua, a name that starts with = or @ appears in errors without that character. Any other name is
        // quoted as source text.
        String chunkName = name.startsWith("=") || name.startsWith("@")
                ? start.substring(1)
                : "[string \"" + start + (start.equals(name) ? "" : "...") + "\"]";
        args.budget().allocate(source.length());
        try {
            return Values.of(args.lua().load(Compiler.compile(Values.bytes(source), chunkName, args.budget())));
        } catch (ScriptError invalid) {
            return Values.of(NIL, caughtValue(invalid, args));
        }
    }
}
