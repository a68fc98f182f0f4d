package io.murmur.script;

import io.murmur.resp.CommandError;
import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Code;
import io.murmur.script.lua.Compiler;
import io.murmur.script.lua.Interpreter;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/// A compiled script, with the flags from its optional first line (`#!lua flags=...`).
///
/// @param digest the SHA-1 of the source code, in lower-case hexadecimal
record Script(String digest, Code code, Writes writes, boolean allowsOom, int sourceBytes) implements Program {
    static final int DIGEST_LENGTH = 40;
    private static final String FLAGS_OPTION = "flags=";

    /// The flags of scripts and functions, in the order in which Redis lists them.
    static final List<String> FLAGS =
            List.of("no-writes", "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

    @Override
    public String name() {
        return digest;
    }

    @Override
    public Object run(Interpreter lua, Table keys, Table arguments) {
        try {
            lua.globals().define("KEYS", keys);
            lua.globals().define("ARGV", arguments);
            return lua.apply(lua.load(code));
        } finally {
            lua.globals().define("KEYS", Values.NIL);
            lua.globals().define("ARGV", Values.NIL);
        }
    }

    static String digestOf(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(bytes));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-1", impossible);
        }
    }

    /// Compiles the source code of a script.
    ///
    /// @throws CommandError if the source code is invalid
    static Script compile(String digest, byte[] source, Budget budget) {
        try {
            // The compiler skips a first line that starts with #.
            Code code = Compiler.compile(source, "user_script", budget);
            String text = Values.text(source);
            if (!text.startsWith("#!")) {
                return new Script(digest, code, Writes.UNDECLARED, false, source.length);
            }
            List<String> flags = parseShebang(text);
            Writes writes = flags.contains("no-writes") ? Writes.NEVER : Writes.DECLARED;
            return new Script(digest, code, writes, flags.contains("allow-oom"), source.length);
        } catch (ScriptError invalid) {
            throw new CommandError("Error compiling script (new function): " + invalid.value());
        }
    }

    /// Returns the flags in the first line of a script that begins with `#!`.
    private static List<String> parseShebang(String source) {
        int end = source.indexOf('\n');
        if (end < 0) {
            throw new CommandError("Invalid script shebang");
        }
        List<String> tokens = List.of(source.substring(0, end).strip().split("\\s+", -1));
        if (!tokens.getFirst().equals("#!lua")) {
            throw new CommandError("Unexpected engine in script shebang: " + tokens.getFirst());
        }
        return tokens.stream()
                .skip(1)
                .flatMap(option -> parseFlags(option).stream())
                .toList();
    }

    private static List<String> parseFlags(String option) {
        if (!option.startsWith(FLAGS_OPTION)) {
            throw new CommandError("Unknown lua shebang option: " + option);
        }
        String flagList = option.substring(FLAGS_OPTION.length());
        List<String> flags = flagList.isEmpty() ? List.of() : List.of(flagList.split(",", -1));
        for (String flag : flags) {
            if (!FLAGS.contains(flag)) {
                throw new CommandError("Unexpected flag in script shebang: " + flag);
            }
        }
        return flags;
    }
}
