package io.murmur.script;

import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// All libraries of a cluster. No two functions have the same name. Immutable.
public final class Catalog {

    public static final int LIBRARIES_MAX = 256;
    public static final int FUNCTIONS_MAX = 4_096;

    /// The limit for the source code, names and descriptions of all libraries.
    public static final int TEXT_BYTES_MAX = 1 << 20;

    /// The limit for the compressed form. It is part of the epoch, which must fit into one frame between nodes.
    public static final int STORED_BYTES_MAX = 128 << 10;

    /// The limit for the memory of all libraries when they are ready to be called.
    static final int MEMORY_BYTES_MAX = 8 << 20;

    public static final Catalog EMPTY = new Catalog(List.of());

    /// A catalog with its version. A later catalog of the same cluster has a higher version.
    public record Versioned(Catalog catalog, long version) {
        public static final Versioned NONE = new Versioned(EMPTY, 0);
    }

    /// A function and its library.
    record Entry(Library library, Library.Function function) {}

    private final SortedMap<String, Library> libraries = new TreeMap<>();
    private final Map<String, Entry> functions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /// @param all libraries with different names
    /// @throws CommandError if two functions have the same name
    Catalog(Collection<Library> all) {
        for (Library library : all) {
            libraries.put(library.name(), library);
            for (Library.Function function : library.functions()) {
                if (functions.put(function.name(), new Entry(library, function)) != null) {
                    throw new CommandError("Function " + function.name() + " already exists");
                }
            }
        }
    }

    /// Returns the libraries, sorted by name.
    public Collection<Library> libraries() {
        return Collections.unmodifiableCollection(libraries.values());
    }

    @Nullable
    Library library(String name) {
        return libraries.get(name);
    }

    /// Looks up a function. As in Redis, the case of its name does not matter.
    @Nullable
    Entry function(String name) {
        return functions.get(name);
    }

    int functionCount() {
        return functions.size();
    }

    /// Returns this catalog with one more library.
    ///
    /// @param mayReplace whether the library may replace one of the same name
    /// @throws CommandError if a name is in use, or a limit is exceeded
    public Catalog with(Library library, boolean mayReplace) {
        if (!mayReplace && libraries.containsKey(library.name())) {
            throw new CommandError("Library '" + library.name() + "' already exists");
        }
        return withAll(List.of(library));
    }

    /// Returns this catalog with more libraries, which replace those of the same names.
    ///
    /// @throws CommandError if the name of a function is in use, or a limit is exceeded
    Catalog withAll(Collection<Library> added) {
        // The new libraries come last, so that an error names the function as they spell it.
        Map<String, Library> all = new LinkedHashMap<>(libraries);
        added.forEach(library -> all.remove(library.name()));
        added.forEach(library -> all.put(library.name(), library));
        Catalog next = new Catalog(all.values());
        next.checkLimits();
        return next;
    }

    Catalog without(String name) {
        return new Catalog(libraries.values().stream()
                .filter(library -> !library.name().equals(name))
                .toList());
    }

    private void checkLimits() {
        if (libraries.size() > LIBRARIES_MAX) {
            throw limitExceeded("a cluster may have " + LIBRARIES_MAX + " libraries");
        } else if (functions.size() > FUNCTIONS_MAX) {
            throw tooManyFunctions();
        } else if (libraries().stream().mapToLong(Library::textBytes).sum() > TEXT_BYTES_MAX) {
            throw limitExceeded("all libraries together may have " + (TEXT_BYTES_MAX >> 20) + " MiB of code");
        } else if (libraries().stream().mapToLong(Library::memoryBytes).sum() > MEMORY_BYTES_MAX) {
            throw limitExceeded("all libraries together may keep " + (MEMORY_BYTES_MAX >> 20) + " MiB in memory");
        }
    }

    static CommandError tooManyFunctions() {
        return limitExceeded("a cluster may have " + FUNCTIONS_MAX + " functions");
    }

    static CommandError limitExceeded(String limit) {
        return new CommandError("TOOLARGE", limit + "; nothing was done");
    }

    /// Returns the compressed form, which an epoch stores.
    ///
    /// @throws CommandError if it is longer than `bytesMax`
    public Value encode(int bytesMax) {
        Value encoded = CatalogFormat.encode(this);
        if (encoded.length() > bytesMax) {
            throw limitExceeded("all libraries together may have " + bytesMax + " bytes after compression, but would"
                    + " have " + encoded.length());
        }
        return encoded;
    }

    /// Decodes the result of [#encode].
    ///
    /// @throws io.murmur.bytes.MalformedBytes if the bytes are not valid
    public static Catalog decode(Value encoded) {
        return CatalogFormat.decode(encoded);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Catalog catalog && libraries.equals(catalog.libraries);
    }

    @Override
    public int hashCode() {
        return libraries.hashCode();
    }

    @Override
    public String toString() {
        return libraries.keySet().toString();
    }
}
