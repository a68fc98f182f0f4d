package io.murmur.script.lua;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.regex.Pattern;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.jse.JseMathLib;

/// Compiles source text with LuaJ. Precompiled code is never loaded.
public final class Compiler {
    public static final int SOURCE_BYTES_MAX = 256 << 10;
    private static final int STEPS_AT_LEAST = 1_000;
    private static final int STEPS_PER_BYTE = 12;
    private static final int BYTES_PER_BYTE = 32;

    /// LuaJ walks lists of jumps and labels, and chains of strings with equal hashes: at worst all of them for each
    /// one.
    private static final Pattern LISTED = Pattern.compile("(?:and|or|elseif|break|goto)\\b|::|[\"'][^\"'\n]{32}");

    static {
        // Until this library exists, LuaJ folds constants such as 2^0.5 with an approximation.
        var _ = new JseMathLib();
    }

    private Compiler() {}

    /// Compiles a chunk.
    ///
    /// @param name of the source, in errors
    /// @throws ScriptError when the source is not valid
    public static Code compile(byte[] source, String name, Budget budget) {
        if (source.length > SOURCE_BYTES_MAX) {
            throw ScriptError.of(name + ": source is longer than " + SOURCE_BYTES_MAX + " bytes");
        }
        long listed = LISTED.matcher(Values.text(source)).results().count();
        budget.work(STEPS_AT_LEAST + (long) STEPS_PER_BYTE * source.length + listed * listed / 2);
        budget.allocate((long) BYTES_PER_BYTE * source.length);
        try {
            return new Code(LuaC.instance.compile(new ByteArrayInputStream(source), "="), name);
        } catch (LuaError invalid) {
            // LuaJ shows a token by its number, and by the character with that number.
            String message = String.valueOf(invalid.getMessage())
                    .replaceFirst("symbol \\d+ \\(([!-~])\\)$", "symbol near '$1'")
                    .replaceFirst("(?s)symbol \\d+ .*", "symbol");
            throw ScriptError.of(name + (message.startsWith(":") ? "" : ": ") + message);
        } catch (NumberFormatException _) {
            throw ScriptError.of(name + ": malformed number");
        } catch (IOException | IndexOutOfBoundsException | NullPointerException | StackOverflowError _) {
            // LuaJ leaves some of its limits unchecked, such as the number of variables in an assignment.
            throw ScriptError.of(name + ": source is not valid or too complex");
        }
    }
}
