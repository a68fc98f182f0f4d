package io.murmur.script.lua;

import static io.murmur.script.lua.Values.NIL;

import io.murmur.script.lua.Closure.Upvalue;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.Upvaldesc;

/// One call of a function written in Lua. It holds the registers of the call, and executes its instructions.
///
/// `a`, `b` and `c` are the operands of an instruction, named as in Lua's own description of its bytecode. An operand
/// that counts values holds their number plus one. The operand 0 means all values that the previous instruction
/// produced.
final class Frame {
    private static final Object[] NO_VALUES = {};
    /// The metamethod names of the arithmetic operators, in the order of their opcodes.
    private static final List<String> ARITHMETIC_EVENTS =
            List.of("__add", "__sub", "__mul", "__div", "__mod", "__pow", "__unm");

    private final Interpreter lua;
    private final Budget budget;
    private final Code code;
    private final Upvalue[] upvalues;
    private final Object[] arguments;
    private final Object[] registers;
    private @Nullable Upvalue @Nullable [] openUpvalues;
    private int programCounter;
    /// The results of a call or of `...` whose number is not fixed. [#pendingRegister] is the register at which they
    /// would start.
    private Object[] pendingValues = NO_VALUES;
    private int pendingRegister;
    private @Nullable Closure tailCall;

    Frame(Interpreter lua, Closure closure, Object[] arguments) {
        this.lua = lua;
        this.budget = lua.budget();
        this.code = closure.code;
        this.upvalues = closure.upvalues;
        this.arguments = arguments;
        this.registers = new Object[code.prototype.maxstacksize];
        budget.chargeSteps(2 + registers.length / 4);
        Arrays.fill(registers, NIL);
        System.arraycopy(arguments, 0, registers, 0, Math.min(arguments.length, code.prototype.numparams));
    }

    String position() {
        return code.sourceName + ":" + code.prototype.lineinfo[Math.max(0, programCounter - 1)];
    }

    void addReferencesTo(LiveValues live) {
        live.add(code);
        live.addAll(arguments);
        live.addAll(registers);
        live.addAll(pendingValues);
        for (Upvalue upvalue : upvalues) {
            live.add(upvalue.get());
        }
    }

    /// Returns the function to call in place of this one after [#run], or null if there is no tail call.
    @Nullable
    Closure tailCall() {
        return tailCall;
    }

    /// Executes the function. Returns its results, or the arguments for [#tailCall].
    Object[] run() {
        int[] instructions = code.prototype.code;
        while (true) {
            budget.chargeSteps(1);
            if (budget.isMeasurementDue()) {
                lua.measureLiveValues();
            }
            int instruction = instructions[programCounter++];
            int opcode = Lua.GET_OPCODE(instruction);
            int a = Lua.GETARG_A(instruction);
            int b = Lua.GETARG_B(instruction);
            int c = Lua.GETARG_C(instruction);
            switch (opcode) {
                case Lua.OP_MOVE -> registers[a] = registers[b];
                case Lua.OP_LOADK -> registers[a] = code.constants[Lua.GETARG_Bx(instruction)];
                case Lua.OP_LOADBOOL -> {
                    registers[a] = b != 0;
                    skipIf(c != 0);
                }
                case Lua.OP_LOADNIL -> storeValues(a, b + 2, NO_VALUES);
                case Lua.OP_GETUPVAL -> registers[a] = upvalues[b].get();
                case Lua.OP_SETUPVAL -> upvalues[b].set(registers[a]);
                case Lua.OP_GETTABUP -> registers[a] = lua.get(upvalueContainer(b), operand(c));
                case Lua.OP_SETTABUP -> lua.put(upvalueContainer(a), operand(b), operand(c));
                case Lua.OP_GETTABLE -> registers[a] = lua.get(container(b), operand(c));
                case Lua.OP_SETTABLE -> lua.put(container(a), operand(b), operand(c));
                case Lua.OP_NEWTABLE -> registers[a] = new Table(budget, decodeSize(b), decodeSize(c));
                case Lua.OP_SETLIST -> fillTable(a, b, c == 0 ? instructions[programCounter++] : c);
                case Lua.OP_SELF -> storeValues(a, 3, Values.of(lua.get(container(b), operand(c)), registers[b]));
                case Lua.OP_ADD, Lua.OP_SUB, Lua.OP_MUL, Lua.OP_DIV, Lua.OP_MOD, Lua.OP_POW ->
                    registers[a] = arithmetic(opcode, b, c);
                case Lua.OP_UNM -> registers[a] = arithmetic(opcode, b, b);
                case Lua.OP_NOT -> registers[a] = !Values.isTrue(registers[b]);
                case Lua.OP_LEN -> registers[a] = (double) length(b);
                case Lua.OP_CONCAT -> registers[a] = concatenate(b, c);
                case Lua.OP_JMP -> jump(a, Lua.GETARG_sBx(instruction));
                case Lua.OP_EQ -> skipIf(lua.areEqual(operand(b), operand(c)) == (a == 0));
                case Lua.OP_LT, Lua.OP_LE ->
                    skipIf(lua.isLess(operand(b), operand(c), opcode == Lua.OP_LE) == (a == 0));
                case Lua.OP_TEST -> skipIf(Values.isTrue(registers[a]) == (c == 0));
                case Lua.OP_TESTSET -> testAndSet(a, b, c);
                case Lua.OP_CALL -> storeValues(a, c, lua.call(callee(a), collectValues(a + 1, b)));
                case Lua.OP_TAILCALL -> {
                    return callInTailPosition(a, b);
                }
                case Lua.OP_RETURN -> {
                    return collectValues(a, b);
                }
                case Lua.OP_FORPREP -> prepareNumericLoop(a, Lua.GETARG_sBx(instruction));
                case Lua.OP_FORLOOP -> stepNumericLoop(a, Lua.GETARG_sBx(instruction));
                case Lua.OP_TFORCALL -> storeValues(a + 3, c + 1, lua.call(registers[a], collectValues(a + 1, 3)));
                case Lua.OP_TFORLOOP -> stepGenericLoop(a, Lua.GETARG_sBx(instruction));
                case Lua.OP_CLOSURE -> registers[a] = closure(code.functions[Lua.GETARG_Bx(instruction)]);
                case Lua.OP_VARARG -> storeValues(a, b, extraArguments());
                default -> throw new ScriptError("function is too complex");
            }
        }
    }

    private Object operand(int index) {
        return Lua.ISK(index) ? code.constants[Lua.INDEXK(index)] : registers[index];
    }

    private void skipIf(boolean condition) {
        if (condition) {
            programCounter++;
        }
    }

    private void jump(int a, int distance) {
        programCounter += distance;
        // A jump that leaves a block also closes the variables that were captured in it. `a` is their first register
        // plus one.
        if (a > 0) {
            closeUpvaluesFrom(a - 1);
        }
    }

    private void testAndSet(int a, int b, int c) {
        if (Values.isTrue(registers[b]) == (c == 0)) {
            programCounter++;
        } else {
            registers[a] = registers[b];
        }
    }

    /// Reads values from consecutive registers. With a count operand of 0, it reads up to the pending values, and
    /// then those.
    private Object[] collectValues(int from, int countOperand) {
        int fixed = countOperand > 0 ? countOperand - 1 : pendingRegister - from;
        int size = countOperand > 0 ? fixed : fixed + pendingValues.length;
        if (size > 2 * Values.COUNT_MAX) {
            throw new ScriptError("stack overflow");
        }
        budget.chargeSteps(size / 4);
        Object[] values = new Object[size];
        for (int i = 0; i < size; i++) {
            values[i] = i < fixed ? registers[from + i] : pendingValues[i - fixed];
        }
        pendingValues = NO_VALUES;
        return values;
    }

    /// Writes values to consecutive registers, padded with nil. With a count operand of 0, the values become
    /// pending instead.
    private void storeValues(int from, int countOperand, Object[] values) {
        budget.chargeSteps((countOperand + values.length) / 4);
        if (countOperand == 0) {
            pendingValues = values;
            pendingRegister = from;
        }
        for (int i = 0; i < countOperand - 1; i++) {
            registers[from + i] = Values.at(values, i);
        }
    }

    private Object[] extraArguments() {
        return Arrays.copyOfRange(arguments, Math.min(code.prototype.numparams, arguments.length), arguments.length);
    }

    private Object[] callInTailPosition(int a, int b) {
        if (registers[a] instanceof Closure closure) {
            tailCall = closure;
            return collectValues(a + 1, b);
        }
        return lua.call(callee(a), collectValues(a + 1, b));
    }

    private Object callee(int register) {
        Object value = registers[register];
        if (value instanceof Closure
                || value instanceof Builtin
                || lua.metamethod(value, "__call") instanceof Callable) {
            return value;
        }
        throw typeError("call", register);
    }

    private Object container(int register) {
        Object value = registers[register];
        if (value instanceof Table || value instanceof String) {
            return value;
        }
        throw typeError("index", register);
    }

    private Object upvalueContainer(int index) {
        Object value = upvalues[index].get();
        if (value instanceof Table || value instanceof String) {
            return value;
        }
        throw typeError("index", code.describeUpvalue(index), value);
    }

    /// Decodes a table size in an instruction. It has three bits of mantissa, and an exponent in the higher bits.
    private static int decodeSize(int encoded) {
        return encoded < 8 ? encoded : ((encoded & 7) + 8) << ((encoded >> 3) - 1);
    }

    private void fillTable(int a, int b, int block) {
        Table table = (Table) registers[a];
        Object[] values = collectValues(a + 1, b == 0 ? 0 : b + 1);
        int offset = (block - 1) * Lua.LFIELDS_PER_FLUSH;
        table.reserve(offset + values.length);
        for (int i = 0; i < values.length; i++) {
            table.put(offset + i + 1, values[i]);
        }
    }

    private Object arithmetic(int opcode, int b, int c) {
        Double left = Values.asNumber(operand(b), budget);
        Double right = Values.asNumber(operand(c), budget);
        if (left != null && right != null) {
            return calculate(opcode, left, right);
        }
        Object handler = lua.eitherMetamethod(operand(b), operand(c), ARITHMETIC_EVENTS.get(opcode - Lua.OP_ADD));
        if (Values.isNil(handler)) {
            throw typeError("perform arithmetic on", left == null ? b : c);
        }
        return lua.apply(handler, operand(b), operand(c));
    }

    private double calculate(int opcode, double left, double right) {
        return switch (opcode) {
            case Lua.OP_ADD -> left + right;
            case Lua.OP_SUB -> left - right;
            case Lua.OP_MUL -> left * right;
            case Lua.OP_DIV -> left / right;
            case Lua.OP_MOD -> left - Math.floor(left / right) * right;
            case Lua.OP_POW -> {
                budget.chargeSteps(4);
                yield Numbers.power(left, right);
            }
            default -> -left;
        };
    }

    private int length(int register) {
        return switch (registers[register]) {
            case String text -> text.length();
            case Table table -> table.length();
            default -> throw typeError("get length of", register);
        };
    }

    /// Concatenates a range of registers from right to left. Adjacent strings and numbers are joined in one step.
    private Object concatenate(int first, int last) {
        int end = last;
        while (end > first) {
            int start = end;
            while (start > first && isText(end) && isText(start - 1)) {
                start--;
            }
            if (start < end) {
                registers[start] = join(start, end);
                end = start;
                continue;
            }
            Object handler = lua.eitherMetamethod(registers[end - 1], registers[end], "__concat");
            if (Values.isNil(handler)) {
                throw typeError("concatenate", isText(end - 1) ? end : end - 1);
            }
            registers[end - 1] = lua.apply(handler, registers[end - 1], registers[end]);
            end--;
        }
        return registers[first];
    }

    private boolean isText(int register) {
        return registers[register] instanceof String || registers[register] instanceof Double;
    }

    private String join(int first, int last) {
        String[] parts = new String[last - first + 1];
        long length = 0;
        for (int i = 0; i < parts.length; i++) {
            Object part = registers[first + i];
            parts[i] = part instanceof Double number
                    ? Numbers.formatGeneral(number, Numbers.DIGITS, budget)
                    : (String) part;
            length += parts[i].length();
        }
        budget.allocate(length);
        return parts.length == 2 ? parts[0].concat(parts[1]) : String.join("", parts);
    }

    private void prepareNumericLoop(int a, int distance) {
        double start = loopNumber(a, "initial value");
        registers[a + 1] = loopNumber(a + 1, "limit");
        double step = loopNumber(a + 2, "step");
        registers[a + 2] = step;
        // The loop instruction adds the step before each iteration, including the first one.
        registers[a] = start - step;
        programCounter += distance;
    }

    private double loopNumber(int register, String role) {
        Double number = Values.asNumber(registers[register], budget);
        if (number == null) {
            throw new ScriptError("'for' " + role + " must be a number");
        }
        return number;
    }

    private void stepNumericLoop(int a, int distance) {
        double step = (Double) registers[a + 2];
        double limit = (Double) registers[a + 1];
        double value = (Double) registers[a] + step;
        if (step > 0 ? value <= limit : value >= limit) {
            registers[a] = value;
            registers[a + 3] = registers[a];
            programCounter += distance;
        }
    }

    private void stepGenericLoop(int a, int distance) {
        if (!Values.isNil(registers[a + 1])) {
            registers[a] = registers[a + 1];
            programCounter += distance;
        }
    }

    private Closure closure(Code function) {
        Upvaldesc[] descriptors = function.prototype.upvalues;
        Upvalue[] resolved = new Upvalue[descriptors.length];
        for (int i = 0; i < resolved.length; i++) {
            resolved[i] = descriptors[i].instack ? capture(descriptors[i].idx) : upvalues[descriptors[i].idx];
        }
        return new Closure(function, resolved, budget);
    }

    private Upvalue capture(int register) {
        if (openUpvalues == null) {
            openUpvalues = new Upvalue[registers.length];
        }
        Upvalue upvalue = openUpvalues[register];
        if (upvalue == null) {
            upvalue = new Upvalue(registers, register);
            openUpvalues[register] = upvalue;
        }
        return upvalue;
    }

    /// Closes the captured variables in the registers from `first` onwards, by moving them out of those registers.
    void closeUpvaluesFrom(int first) {
        if (openUpvalues == null) {
            return;
        }
        budget.chargeSteps(openUpvalues.length / 8);
        for (int i = first; i < openUpvalues.length; i++) {
            Upvalue upvalue = openUpvalues[i];
            if (upvalue != null) {
                upvalue.close();
                openUpvalues[i] = null;
            }
        }
    }

    private ScriptError typeError(String action, int index) {
        return typeError(
                action,
                Lua.ISK(index) ? null : code.describeVariable(index, programCounter - 1, budget),
                operand(index));
    }

    private static ScriptError typeError(String action, @Nullable String variable, Object value) {
        String type = "a " + Values.typeOf(value) + " value";
        return new ScriptError("attempt to " + action + " " + (variable == null ? type : variable + " (" + type + ")"));
    }
}
