package io.murmur.script.lua;

import static io.murmur.script.lua.Values.NIL;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;

/// An immutable compiled function. It consists of LuaJ instructions, which are those of Lua 5.2, and of constants
/// converted to [Values].
public final class Code {
    final Prototype prototype;
    final String sourceName;
    final Object[] constants;
    final Code[] functions;

    Code(Prototype prototype, String sourceName) {
        this.prototype = prototype;
        this.sourceName = sourceName;
        // In LuaJ, `k` holds the constants of a function, and `p` the functions that are nested in it.
        this.constants = Arrays.stream(prototype.k).map(Code::constant).toArray();
        this.functions = Arrays.stream(prototype.p)
                .map(inner -> new Code(inner, sourceName))
                .toArray(Code[]::new);
    }

    private static Object constant(LuaValue value) {
        if (value instanceof LuaString text) {
            return new String(text.m_bytes, text.m_offset, text.m_length, StandardCharsets.ISO_8859_1);
        }
        return switch (value.type()) {
            case LuaValue.TNUMBER -> value.todouble();
            case LuaValue.TBOOLEAN -> value.toboolean();
            default -> NIL;
        };
    }

    /// Describes the variable that `register` holds at instruction `instructionIndex`, for an error message. Returns
    /// null if the register holds no variable.
    @Nullable
    String describeVariable(int register, int instructionIndex, Budget budget) {
        budget.chargeSteps(instructionIndex + (long) prototype.locvars.length);
        LuaString local = prototype.getlocalname(register + 1, instructionIndex);
        if (local != null) {
            // A name in parentheses belongs to a variable that the compiler generated, such as a loop's state.
            return local.charAt(0) == '(' ? null : "local '" + local.tojstring() + "'";
        }
        // The register is a temporary. Search backward for the instruction that loaded it.
        int writerIndex = instructionIndex - 1;
        while (writerIndex >= 0 && !writesRegister(prototype.code[writerIndex], register)) {
            writerIndex--;
        }
        if (writerIndex < 0) {
            return null;
        }
        int instruction = prototype.code[writerIndex];
        int b = Lua.GETARG_B(instruction);
        int c = Lua.GETARG_C(instruction);
        return switch (Lua.GET_OPCODE(instruction)) {
            case Lua.OP_MOVE -> b < register ? describeVariable(b, writerIndex, budget) : null;
            case Lua.OP_GETUPVAL -> describeUpvalue(b);
            case Lua.OP_GETTABUP ->
                (prototype.upvalues[b].name.eq_b(LuaValue.ENV) ? "global " : "field ") + quotedKey(c);
            case Lua.OP_GETTABLE -> "field " + quotedKey(c);
            case Lua.OP_SELF -> "method " + quotedKey(c);
            default -> null;
        };
    }

    String describeUpvalue(int index) {
        return "upvalue '" + prototype.upvalues[index].name.tojstring() + "'";
    }

    private static boolean writesRegister(int instruction, int register) {
        int opcode = Lua.GET_OPCODE(instruction);
        return opcode < Lua.OP_EXTRAARG && Lua.testAMode(opcode) && Lua.GETARG_A(instruction) == register;
    }

    private String quotedKey(int operand) {
        return Lua.ISK(operand) && constants[Lua.INDEXK(operand)] instanceof String name ? "'" + name + "'" : "'?'";
    }
}
