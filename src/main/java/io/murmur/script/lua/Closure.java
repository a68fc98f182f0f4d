package io.murmur.script.lua;

import org.jspecify.annotations.Nullable;

/// A function written in Lua, together with the variables that it captures from enclosing functions.
final class Closure implements Callable {
    private static final int UPVALUE_BYTES = 72;

    final Code code;
    final Upvalue[] upvalues;
    private final int identity;

    Closure(Code code, Upvalue[] upvalues, Budget budget) {
        budget.allocate((long) UPVALUE_BYTES * upvalues.length);
        this.code = code;
        this.upvalues = upvalues;
        this.identity = budget.nextIdentity();
    }

    /// Adds the values that this closure refers to, and returns its own size in bytes.
    long addReferencesTo(LiveValues live) {
        live.add(code);
        for (Upvalue upvalue : upvalues) {
            live.add(upvalue.get());
        }
        return (long) UPVALUE_BYTES * upvalues.length;
    }

    /// Reports all later changes of the captured variables to `kept`.
    void keepIn(KeptValues kept) {
        for (Upvalue upvalue : upvalues) {
            upvalue.keeper = kept;
        }
    }

    @Override
    public int identity() {
        return identity;
    }

    /// A captured variable. It stays in its register until its block ends, and is then moved into this object.
    static final class Upvalue {
        private Object[] registers;
        private int index;
        private @Nullable KeptValues keeper;

        Upvalue(Object[] registers, int index) {
            this.registers = registers;
            this.index = index;
        }

        Object get() {
            return registers[index];
        }

        void set(Object value) {
            registers[index] = value;
            if (keeper != null) {
                keeper.recordChange();
            }
        }

        void close() {
            // From here on, the variable lives in an array of its own instead of the frame's registers.
            registers = Values.of(get());
            index = 0;
        }
    }
}
