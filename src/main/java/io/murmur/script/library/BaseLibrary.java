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
        Builtin next = new Builtin("next", in -> in.table(0).next(in.at(1)), budget);
        Builtin nextElement = new Builtin("ipairs", BaseLibrary::nextElement, budget);
        globals.define("_G", globals);
        globals.define("_VERSION", "Lua 5.1");
        globals.define("next", next);
        globals.procedure("pairs", in -> Values.of(next, in.table(0), NIL));
        globals.procedure("ipairs", in -> Values.of(nextElement, in.table(0), 0.0));
        globals.function("type", in -> Values.typeOf(in.any(0)));
        globals.function("tostring", BaseLibrary::toText);
        globals.function("tonumber", BaseLibrary::toNumber);
        globals.procedure("select", BaseLibrary::select);
        globals.procedure("unpack", BaseLibrary::unpack);
        globals.function("rawequal", in -> Values.areEqual(in.any(0), in.any(1), budget));
        globals.function("rawget", in -> in.table(0).get(in.any(1)));
        globals.function("rawset", in -> {
            in.table(0).put(in.any(1), in.any(2));
            return in.at(0);
        });
        globals.function("getmetatable", BaseLibrary::getMetatable);
        globals.function("setmetatable", BaseLibrary::setMetatable);
        globals.procedure("assert", BaseLibrary::check);
        globals.function("error", in -> {
            throw error(in);
        });
        globals.procedure("pcall", BaseLibrary::protectedCall);
        globals.procedure("xpcall", BaseLibrary::callWithHandler);
        globals.procedure("loadstring", in -> load(in, in.text(0), in.text(0)));
        globals.procedure("load", in -> load(in, readPieces(in), "=(load)"));
        // These functions do nothing, because the JVM collects the garbage.
        globals.function("collectgarbage", _ -> 0.0);
        globals.function("gcinfo", _ -> 0.0);
    }

    private static Object[] nextElement(Arguments in) {
        int index = in.integer(1) + 1;
        Object value = in.table(0).get(index);
        return Values.isNil(value) ? Values.of() : Values.of((double) index, value);
    }

    private static Object toText(Arguments in) {
        Object value = in.any(0);
        Object handler = in.lua().metamethod(value, "__tostring");
        if (!Values.isNil(handler)) {
            return in.lua().apply(handler, value);
        }
        return switch (value) {
            case String _, Double _ -> in.text(0);
            case Boolean truth -> truth.toString();
            case Table table -> in.budget().counted("table: 0x" + Integer.toHexString(table.identity()));
            case Callable function -> in.budget().counted("function: 0x" + Integer.toHexString(function.identity()));
            default -> Values.isNil(value) ? "nil" : "userdata: (nil)";
        };
    }

    private static Object toNumber(Arguments in) {
        int base = in.integer(1, 10);
        if (base == 10) {
            Double number = Values.asNumber(in.any(0), in.budget());
            return number == null ? NIL : number;
        }
        in.budget().work(in.text(0).length());
        String digits = Numbers.trimmed(in.text(0));
        in.require(base >= 2 && base <= Character.MAX_RADIX, 1, "base out of range");
        // This follows strtoul in C: a minus sign negates modulo 2^64, unless the digits overflow.
        boolean isNegative = digits.startsWith("-");
        int sign = isNegative || digits.startsWith("+") ? 1 : 0;
        int start = sign + (base == 16 && digits.regionMatches(true, sign, "0x", 0, 2) ? 2 : 0);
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

    private static Object[] select(Arguments in) {
        if (in.at(0) instanceof String text && text.startsWith("#")) {
            return Values.of(in.size() - 1.0);
        }
        int index = in.integer(0);
        int from = index < 0 ? in.size() + index : index;
        in.require(from >= 1, 0, "index out of range");
        return in.from(from);
    }

    private static Object[] unpack(Arguments in) {
        Table table = in.table(0);
        int first = in.integer(1, 1);
        long count = Math.max(0, in.integer(2, table.length()) + 1L - first);
        if (count + in.size() > Values.COUNT_MAX) {
            throw new ScriptError("too many results to unpack");
        }
        in.budget().work(count);
        Object[] values = new Object[(int) count];
        Arrays.setAll(values, i -> table.get(first + i));
        return values;
    }

    private static Object getMetatable(Arguments in) {
        Table metatable = in.lua().metatableOf(in.any(0));
        Object substitute = in.lua().metamethod(in.at(0), "__metatable");
        return metatable != null && Values.isNil(substitute) ? metatable : substitute;
    }

    private static Object setMetatable(Arguments in) {
        Table table = in.table(0);
        in.require(in.size() > 1 && (!in.has(1) || in.at(1) instanceof Table), 1, "nil or table expected");
        if (!Values.isNil(in.lua().metamethod(table, "__metatable"))) {
            throw new ScriptError("cannot change a protected metatable");
        }
        table.setMetatable(in.has(1) ? in.table(1) : null);
        return table;
    }

    private static Object[] check(Arguments in) {
        if (!Values.isTrue(in.any(0))) {
            throw new ScriptError(in.has(1) ? in.text(1) : "assertion failed!");
        }
        return in.from(0);
    }

    private static ScriptError error(Arguments in) {
        int level = in.integer(1, 1);
        String message = Values.asText(in.at(0), in.budget());
        return ScriptError.of(
                message == null || level <= 0 ? in.at(0) : in.lua().where(level) + message);
    }

    /// Implements `pcall`. As in Redis, it returns the text of an error reply instead of its table.
    private static Object[] protectedCall(Arguments in) {
        Object function = in.any(0);
        try {
            return Values.prepend(true, in.lua().call(function, in.from(1)));
        } catch (ScriptError error) {
            Object value = caught(error, in);
            return Values.of(
                    false, value instanceof Table table && table.get("err") instanceof String text ? text : value);
        }
    }

    private static Object[] callWithHandler(Arguments in) {
        Object handler = in.any(1);
        Object problem;
        try {
            return Values.prepend(true, in.lua().call(in.at(0), Values.of()));
        } catch (ScriptError error) {
            problem = caught(error, in);
        }
        try {
            return Values.of(false, in.lua().apply(handler, problem));
        } catch (ScriptError again) {
            caught(again, in);
            return Values.of(false, "error in error handling");
        }
    }

    /// Returns the value of a caught error. A message is charged to the memory budget here, when the script
    /// receives it.
    private static Object caught(ScriptError error, Arguments in) {
        return error.value() instanceof String message ? in.budget().counted(message) : error.value();
    }

    private static String readPieces(Arguments in) {
        Output source = new Output(in.budget());
        while (in.lua().apply(in.function(0)) instanceof String piece && !piece.isEmpty()) {
            source.add(piece);
        }
        return source.toString();
    }

    private static Object[] load(Arguments in, String source, String defaultName) {
        String name = in.has(1) ? in.text(1) : defaultName;
        String start = name.substring(0, Math.min(name.length(), SOURCE_NAME_LENGTH_MAX))
                .lines()
                .findFirst()
                .orElse("");
        // As in Lua, a name that starts with = or @ appears in errors without that character. Any other name is
        // quoted as source text.
        String shown = name.startsWith("=") || name.startsWith("@")
                ? start.substring(1)
                : "[string \"" + start + (start.equals(name) ? "" : "...") + "\"]";
        in.budget().allocate(source.length());
        try {
            return Values.of(in.lua().load(Compiler.compile(Values.bytes(source), shown, in.budget())));
        } catch (ScriptError invalid) {
            return Values.of(NIL, caught(invalid, in));
        }
    }
}
