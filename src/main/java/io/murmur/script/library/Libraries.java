package io.murmur.script.library;

import io.murmur.script.lua.Interpreter;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import java.util.function.Consumer;

/// Installs the standard libraries in an interpreter. It then makes the globals read-only, because all scripts share
/// them.
public final class Libraries {
    private static final double NANOS_PER_SECOND = 1e9;

    private final Interpreter lua;
    private final MathLibrary math = new MathLibrary();
    private final JsonLibrary json = new JsonLibrary();

    public Libraries(Interpreter lua) {
        this.lua = lua;
        BaseLibrary.addTo(lua.globals(), lua.budget());
        add("string", StringLibrary::addTo);
        add("table", TableLibrary::addTo);
        add("math", math::addTo);
        add("bit", BitLibrary::addTo);
        add("cjson", json::addTo);
        add("cmsgpack", MessagePackLibrary::addTo);
        add("struct", StructLibrary::addTo);
        // Scripts use only the difference between two readings, so elapsed time can stand in for CPU time.
        long startNanos = System.nanoTime();
        add("os", os -> os.function("clock", _ -> (System.nanoTime() - startNanos) / NANOS_PER_SECOND));
        // This lets scripts call string functions as methods, such as `text:upper()`.
        lua.stringMetatable().define("__index", lua.globals().get("string"));
        lua.stringMetatable().freeze();
        // As in Redis, reading an undefined global is an error instead of nil.
        Table globalsMetatable = new Table(lua.budget());
        globalsMetatable.function("__index", args -> {
            throw new ScriptError("Script attempted to access nonexistent global variable '" + args.text(1) + "'");
        });
        lua.globals().setMetatable(globalsMetatable);
        lua.globals().freeze();
    }

    /// Adds a read-only library. `initializer` defines its functions and constants.
    public void add(String name, Consumer<Table> initializer) {
        Table library = new Table(lua.budget());
        initializer.accept(library);
        library.freeze();
        lua.globals().define(name, library);
    }

    /// Resets all library state that a script can change.
    ///
    /// @param seed the seed for `math.random`
    public void reset(long seed) {
        math.reset(seed);
        json.reset();
    }
}
