package io.murmur.script;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Compiler;
import io.murmur.script.lua.Values;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The source code of a script, for a node that stores it without running it.
///
/// @param digest the SHA-1 of the code, in lower-case hexadecimal
public record ScriptSource(String digest, Value code) {

    /// Computes the digest of some code, without compiling it.
    ///
    /// @throws CommandError if the code is too long
    public static ScriptSource of(byte[] code) {
        if (isTooLong(code)) {
            // The compiler rejects it at once.
            compile("", code);
        }
        return new ScriptSource(Script.digestOf(code), Value.ofOwned(code));
    }

    public static boolean isTooLong(byte[] code) {
        return code.length > Compiler.SOURCE_BYTES_MAX;
    }

    /// Returns an argument as a digest in lower case, or null if it does not have the length of one.
    public static @Nullable String parseDigest(Request request, int index) {
        byte[] digest = request.bytesAt(index);
        return digest.length == Script.DIGEST_LENGTH ? Values.text(digest).toLowerCase(Locale.ROOT) : null;
    }

    /// Compiles the code, which can take long. May be called on any thread.
    ///
    /// @throws CommandError if the code is invalid
    public void check() {
        compile(digest, code.bytes());
    }

    private static void compile(String digest, byte[] code) {
        try {
            Script.compile(digest, code, new Budget(WorkLimits.DEFAULT, () -> {}));
        } catch (Aborted _) {
            throw new CommandError("TOOLARGE", "the script is too complex to compile; nothing was done");
        }
    }
}
