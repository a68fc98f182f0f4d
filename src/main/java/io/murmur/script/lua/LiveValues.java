package io.murmur.script.lua;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Adds up the memory of the values that a script can still reach, with the same estimates as [Budget]. Use one
/// instance per measurement.
final class LiveValues {
    /// A shorter string is counted once per reference, which is cheaper than tracking whether it has been seen.
    private static final int SHARED_LENGTH_MIN = 64;

    /// The size of one instruction with its line number.
    private static final int INSTRUCTION_BYTES = 8;

    /// The size of a compiled function without its instructions and constants.
    private static final int CODE_BYTES = 400;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final ArrayDeque<Object> unvisited = new ArrayDeque<>();
    private final @Nullable KeptValues keeper;
    private long bytes;
    private long references;

    /// @param keeper if not null, all values that are found will report their changes to it. Read-only tables are
    ///     then left out, because all scripts share them
    LiveValues(@Nullable KeptValues keeper) {
        this.keeper = keeper;
    }

    void addAll(Object[] values) {
        for (Object value : values) {
            add(value);
        }
    }

    void add(Object value) {
        references++;
        if (keeper != null && value instanceof Table table && table.isReadOnly()) {
            return;
        }
        if (value instanceof String text) {
            bytes += text.length() < SHARED_LENGTH_MIN || seen.add(text) ? Budget.OBJECT_BYTES + text.length() : 0;
        } else if ((value instanceof Table || value instanceof Callable || value instanceof Code) && seen.add(value)) {
            unvisited.add(value);
        }
    }

    /// Returns the total size of the added values and of everything that they refer to.
    long bytes() {
        while (!unvisited.isEmpty()) {
            // Keep this a separate statement. The call adds to `bytes`, and `bytes += call()` would lose that update.
            long ownBytes = visitReferences(unvisited.removeLast());
            bytes += Budget.OBJECT_BYTES + ownBytes;
        }
        return bytes;
    }

    /// Returns the number of references that were followed.
    long references() {
        return references;
    }

    /// Adds the values that an object refers to, and returns its own size.
    private long visitReferences(Object object) {
        if (keeper != null) {
            keep(object, keeper);
        }
        return switch (object) {
            case Table table -> table.addReferencesTo(this);
            case Closure closure -> closure.addReferencesTo(this);
            case Code code -> {
                add(code.sourceName);
                addAll(code.constants);
                addAll(code.functions);
                yield CODE_BYTES + (long) INSTRUCTION_BYTES * code.prototype.code.length;
            }
            default -> ((Builtin) object).retainedBytes();
        };
    }

    private static void keep(Object object, KeptValues kept) {
        if (object instanceof Table table) {
            table.keepIn(kept);
        } else if (object instanceof Closure closure) {
            closure.keepIn(kept);
        } else if (object instanceof Builtin builtin && builtin.retainedBytes() > 0) {
            // An iterator such as that of `gmatch` has state that cannot be watched.
            kept.recordChange();
        }
    }
}
