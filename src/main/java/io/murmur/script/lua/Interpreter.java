package io.murmur.script.lua;

import static io.murmur.script.lua.Values.NIL;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Calls Lua functions, and implements the operations that consult metatables. [Frame] executes the instructions.
public final class Interpreter {
    private static final Object[] NO_ARGUMENTS = {};
    private static final List<String> PROTECTED_CALLS = List.of("pcall", "xpcall");
    static final int STEPS_PER_REFERENCE = 4;
    private static final int CALL_STEPS = 3;
    /// The cost of unwinding one call. The JVM takes microseconds to pass an exception through compiled methods.
    private static final int UNWIND_STEPS = 400;
    private static final int METATABLE_CHAIN_MAX = 100;

    private final Budget budget;
    private final Table globals;
    private final Table stringMetatable;
    /// The frames of the running functions, indexed by depth. The entry of a [Builtin] is null.
    private final @Nullable Frame[] frames = new Frame[Budget.DEPTH_MAX];

    /// The function that was called at each depth. [#callArguments] has its arguments. Both count as live, because the
    /// Java stack keeps them even after a tail call.
    private final Object[] callees = new Object[Budget.DEPTH_MAX];

    private final Object[][] callArguments = new Object[Budget.DEPTH_MAX][];

    public Interpreter(Budget budget) {
        this.budget = budget;
        this.globals = new Table(budget);
        this.stringMetatable = new Table(budget);
    }

    public Budget budget() {
        return budget;
    }

    public Table globals() {
        return globals;
    }

    public Table stringMetatable() {
        return stringMetatable;
    }

    /// Turns a compiled chunk into a function.
    public Callable load(Code chunk) {
        // The only captured variable of a chunk is `_ENV`, the table of globals.
        return new Closure(chunk, new Closure.Upvalue[] {new Closure.Upvalue(Values.of(globals), 0)}, budget);
    }

    /// Runs a chunk with its own globals. Afterwards, the functions that it has created see the usual globals.
    public void runWithGlobals(Code chunk, Table chunkGlobals) {
        Closure.Upvalue environment = new Closure.Upvalue(Values.of(chunkGlobals), 0);
        apply(new Closure(chunk, new Closure.Upvalue[] {environment}, budget));
        environment.set(globals);
    }

    /// Calls a function and returns its first result.
    public Object apply(Object function, Object... arguments) {
        return Values.at(call(function, arguments), 0);
    }

    /// Calls a function and returns all its results.
    public Object[] call(Object function, Object[] arguments) {
        int depth = budget.depth();
        budget.enter();
        callees[depth] = function;
        callArguments[depth] = arguments;
        try {
            budget.chargeSteps(CALL_STEPS + arguments.length / 2);
            if (function instanceof Builtin builtin) {
                return builtin.body().apply(new Arguments(this, builtin.name(), arguments));
            }
            if (function instanceof Closure closure) {
                return run(closure, arguments, depth);
            }
            if (metamethod(function, "__call") instanceof Callable handler) {
                return call(handler, Values.prepend(function, arguments));
            }
            throw new ScriptError("attempt to call a " + Values.typeOf(function) + " value");
        } catch (ScriptError error) {
            budget.chargeSteps((long) UNWIND_STEPS * (budget.depth() - depth));
            Frame frame = frames[depth];
            if (frame == null) {
                error.leaveBuiltin();
            } else {
                error.locate(frame);
                frame.closeUpvaluesFrom(0);
            }
            throw error;
        } finally {
            frames[depth] = null;
            callees[depth] = NIL;
            callArguments[depth] = NO_ARGUMENTS;
            budget.restoreDepth(depth);
        }
    }

    /// Runs a function written in Lua. Each tail call replaces the frame, so that the Java stack does not grow.
    private Object[] run(Closure first, Object[] arguments, int depth) {
        Frame frame = new Frame(this, first, arguments);
        while (true) {
            frames[depth] = frame;
            Object[] values = frame.run();
            frame.closeUpvaluesFrom(0);
            Closure next = frame.tailCall();
            if (next == null) {
                return values;
            }
            frame = new Frame(this, next, values);
        }
    }

    /// Reports to the budget how much memory the script still holds. Called between two instructions.
    void measureLiveValues() {
        for (int depth = 0; depth < budget.depth(); depth++) {
            // Do not measure inside a builtin. Functions such as gsub hold values that are in no table or register.
            if (callees[depth] instanceof Builtin builtin && !PROTECTED_CALLS.contains(builtin.name())) {
                budget.postponeMeasuring();
                budget.chargeSteps(depth);
                return;
            }
        }
        LiveValues live = new LiveValues(null);
        live.add(globals);
        for (int depth = 0; depth < budget.depth(); depth++) {
            live.add(callees[depth]);
            live.addAll(callArguments[depth]);
            Frame frame = frames[depth];
            if (frame != null) {
                frame.addReferencesTo(live);
            }
        }
        budget.recordLiveBytes(live.bytes());
        budget.chargeSteps(STEPS_PER_REFERENCE * live.references());
    }

    /// Returns the prefix that `error` adds to a message: the source and line of the caller `level` calls up. The
    /// prefix is empty unless that caller is written in Lua.
    public String errorPrefix(int level) {
        Frame frame = level > 0 && level < budget.depth() ? frames[budget.depth() - 1 - level] : null;
        return frame == null ? "" : frame.position() + ": ";
    }

    public @Nullable Table metatableOf(Object value) {
        if (value instanceof Table table) {
            return table.metatable();
        }
        return value instanceof String ? stringMetatable : null;
    }

    /// Returns the field `event` of the metatable of `value`, or nil.
    public Object metamethod(Object value, String event) {
        Table metatable = metatableOf(value);
        return metatable == null ? NIL : metatable.get(event);
    }

    /// Evaluates `container[key]`, with metamethods.
    public Object get(Object container, Object key) {
        Object current = container;
        for (int i = 0; i < METATABLE_CHAIN_MAX; i++) {
            Object value = current instanceof Table table ? table.get(key) : NIL;
            Object handler = Values.isNil(value) ? metamethod(current, "__index") : NIL;
            if (Values.isNil(handler)) {
                requireTable(current);
                return value;
            }
            if (handler instanceof Callable) {
                return apply(handler, current, key);
            }
            budget.chargeSteps(2);
            current = handler;
        }
        throw new ScriptError("loop in gettable");
    }

    void put(Object container, Object key, Object value) {
        Object current = container;
        for (int i = 0; i < METATABLE_CHAIN_MAX; i++) {
            Table table = requireTable(current);
            Object handler = metamethod(table, "__newindex");
            budget.chargeSteps(1);
            if (Values.isNil(handler) || !Values.isNil(table.get(key))) {
                table.put(key, value);
                return;
            }
            if (handler instanceof Callable) {
                apply(handler, table, key, value);
                return;
            }
            current = handler;
        }
        throw new ScriptError("loop in settable");
    }

    private static Table requireTable(Object value) {
        if (value instanceof Table table) {
            return table;
        }
        throw new ScriptError("attempt to index a " + Values.typeOf(value) + " value");
    }

    boolean areEqual(Object left, Object right) {
        if (Values.areEqual(left, right, budget)) {
            return true;
        }
        Object handler = sharedMetamethod(left, right, "__eq");
        return !Values.isNil(handler) && Values.isTrue(apply(handler, left, right));
    }

    /// Evaluates `left < right`, or `left <= right` if `orEqual` is true. Strings are compared by their bytes.
    public boolean isLess(Object left, Object right, boolean orEqual) {
        if (left instanceof Double x && right instanceof Double y) {
            return orEqual ? x <= y : x < y;
        }
        if (left instanceof String x && right instanceof String y) {
            budget.chargeScan(Math.min(x.length(), y.length()));
            return x.compareTo(y) < (orEqual ? 1 : 0);
        }
        Object handler = sharedMetamethod(left, right, orEqual ? "__le" : "__lt");
        if (!Values.isNil(handler)) {
            return Values.isTrue(apply(handler, left, right));
        }
        // Without `__le`, Lua evaluates `a <= b` as `not (b < a)`.
        Object opposite = sharedMetamethod(left, right, "__lt");
        if (!Values.isNil(opposite)) {
            return !Values.isTrue(apply(opposite, right, left));
        }
        String first = Values.typeOf(left);
        String second = Values.typeOf(right);
        throw ScriptError.ofOperator("attempt to compare "
                + (first.equals(second) ? "two " + first + " values" : first + " with " + second));
    }

    /// Returns the metamethod of two tables if both have the same one, and otherwise nil.
    private Object sharedMetamethod(Object left, Object right, String event) {
        if (!(left instanceof Table && right instanceof Table)) {
            return NIL;
        }
        Object handler = metamethod(left, event);
        return Values.areEqual(handler, metamethod(right, event), budget) ? handler : NIL;
    }

    /// Returns the metamethod of the left operand if it has one, and otherwise that of the right operand, or nil.
    Object eitherMetamethod(Object left, Object right, String event) {
        Object handler = metamethod(left, event);
        return Values.isNil(handler) ? metamethod(right, event) : handler;
    }
}
