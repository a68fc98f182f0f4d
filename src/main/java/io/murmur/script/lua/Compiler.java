package io.murmur.script.lua;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.regex.Pattern;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.jse.JseMathLib;

/// Compiles Lua source code with LuaJ. Precompiled bytecode is never loaded.
public final class Compiler {
    public static final int SOURCE_BYTES_MAX = 256 << 10;
    private static final int BASE_STEPS = 1_000;
    private static final int STEPS_PER_BYTE = 12;
    private static final int MEMORY_PER_SOURCE_BYTE = 32;

    /// Matches the constructs that can make compilation take quadratic time. LuaJ keeps jumps, labels, and strings
    /// with equal hashes in lists, and in the worst case scans a whole list for each of them.
    private static final Pattern QUADRATIC_CONSTRUCTS =
            Pattern.compile("(?:and|or|elseif|break|goto)\\b|::|[\"'][^\"'\n]{32}");

    static {
        // LuaJ folds constants such as 2^0.5 with an approximation, unless this library has been instantiated.
        var _ = new JseMathLib();
    }

    private Compiler() {}

    /// Compiles a chunk of source code.
    ///
    /// @param name the name of the source in error messages
    /// @throws ScriptError if the source code is invalid
    public static Code compile(byte[] source, String name, Budget budget) {
        if (source.length > SOURCE_BYTES_MAX) {
            throw ScriptError.of(name + ": source is longer than " + SOURCE_BYTES_MAX + " bytes");
        }
        long quadraticCount =
                QUADRATIC_CONSTRUCTS.matcher(Values.text(source)).results().count();
        budget.chargeSteps(BASE_STEPS + (long) STEPS_PER_BYTE * source.length + quadraticCount * quadraticCount / 2);
        budget.allocate((long) MEMORY_PER_SOURCE_BYTE * source.length);
        try {
            return new Code(LuaC.instance.compile(new ByteArrayInputStream(source), "="), name);
        } catch (LuaError invalid) {
            // LuaJ reports a token as its number plus the character with that number. Make the message readable.
            String message = String.valueOf(invalid.getMessage())
                    .replaceFirst("symbol \\d+ \\(([!-~])\\)$", "symbol near '$1'")
                    .replaceFirst("(?s)symbol \\d+ .*", "symbol");
            throw ScriptError.of(name + (message.startsWith(":") ? "" : ": ") + message);
        } catch (NumberFormatException _) {
            throw ScriptError.of(name + ": malformed number");
        } catch (IOException | IndexOutOfBoundsException | NullPointerException | StackOverflowError _) {
            // LuaJ does not check some of its limits, such as the number of variables in an assignment.
            throw ScriptError.of(name + ": source is not valid or too complex");
        }
    }
}
