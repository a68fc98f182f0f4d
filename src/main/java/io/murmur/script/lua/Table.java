package io.murmur.script.lua;

import static io.murmur.script.lua.Values.NIL;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A Lua table. Consecutive integer keys from 1 are stored in an array, and all other keys in a hash table that keeps
/// insertion order.
///
/// When the hash table is full, the array is resized to the greatest power of two at which more than half of its
/// slots are used. Lua has the same rule, and the length of a table with holes depends on it.
public final class Table {
    private static final Object[] NO_VALUES = {};
    private static final int[] NO_LINKS = {};
    private static final int TABLE_BYTES = 40;
    /// The size of an array slot: a reference and a boxed number.
    private static final int SLOT_BYTES = 28;
    private static final int ENTRY_BYTES = 64;

    private final Budget budget;
    private final int identity;
    private Object[] array = NO_VALUES;
    /// The keys of the hash table. A removed entry keeps its key until the next resize, so that a traversal can
    /// continue after it.
    private Object[] keys = NO_VALUES;
    private Object[] values = NO_VALUES;
    /// The first entry of each bucket. [#successors] has the next entry of each entry. Entries are numbered from 1,
    /// and 0 ends a chain.
    private int[] buckets = NO_LINKS;
    private int[] successors = NO_LINKS;
    private int entryCount;
    private @Nullable Table metatable;
    private boolean isReadOnly;
    /// The values to which this table belongs if it outlives its script, and otherwise null.
    private @Nullable KeptValues keeper;

    public Table(Budget budget) {
        this(budget, 0, 0);
    }

    /// Creates a table with capacity for `slots` array elements and `fields` other keys.
    public Table(Budget budget, int slots, int fields) {
        this.budget = budget;
        this.identity = budget.nextIdentity();
        budget.allocate(TABLE_BYTES);
        if (slots > 0 || fields > 0) {
            resize(slots, fields);
        }
    }

    public Object get(int index) {
        return index > 0 && index <= array.length ? array[index - 1] : get(Double.valueOf(index));
    }

    public Object get(Object key) {
        int index = indexOf(key);
        if (index > 0 && index <= array.length) {
            return array[index - 1];
        }
        int entry = findEntry(key);
        return entry < 0 ? NIL : values[entry];
    }

    public void put(int index, Object value) {
        put(Double.valueOf(index), value);
    }

    /// Sets the value of a key. The value nil removes the key.
    public void put(Object key, Object value) {
        requireWritable();
        if (Values.isNil(key) || (key instanceof Double number && number.isNaN())) {
            throw ScriptError.ofOperator("table index is " + (Values.isNil(key) ? "nil" : "NaN"));
        }
        define(key, value);
    }

    /// Sets the value of a key, even in a read-only table. This method is for setup code, and must not be reachable
    /// from scripts.
    public void define(Object key, Object value) {
        int index = indexOf(key);
        if (index > 0 && index <= array.length) {
            array[index - 1] = value;
            return;
        }
        int entry = findEntry(key);
        if (entry >= 0) {
            values[entry] = value;
        } else if (entryCount == keys.length) {
            rehash(index);
            define(key, value);
        } else {
            int bucket = bucketOf(key);
            keys[entryCount] = key;
            values[entryCount] = value;
            successors[entryCount] = buckets[bucket];
            buckets[bucket] = ++entryCount;
        }
    }

    /// Defines a function with one result.
    public void function(String name, Function<Arguments, Object> body) {
        multiResultFunction(name, arguments -> Values.of(body.apply(arguments)));
    }

    /// Defines a function with any number of results.
    public void multiResultFunction(String name, Function<Arguments, Object[]> body) {
        define(name, new Builtin(name, body, budget));
    }

    /// Returns the key as a positive integer, or 0 if it is not a positive integer.
    public static int indexOf(Object key) {
        return key instanceof Double number && number > 0 && number == number.intValue() ? number.intValue() : 0;
    }

    private int bucketOf(Object key) {
        int hash = switch (key) {
            case String text -> text.hashCode();
            // The addition turns -0 into 0.
            case Double number -> Double.hashCode(number + 0.0);
            case Table table -> table.identity;
            case Callable function -> function.identity();
            default -> 0;
        };
        // Fibonacci hashing spreads the bits. The multiplication and the shift then map the hash onto the buckets.
        return (int) ((Integer.toUnsignedLong(hash * 0x9E3779B9) * buckets.length) >>> Integer.SIZE);
    }

    private int findEntry(Object key) {
        int link = entryCount == 0 ? 0 : buckets[bucketOf(key)];
        while (link > 0 && !Values.areEqual(key, keys[link - 1], budget)) {
            budget.chargeSteps(2);
            link = successors[link - 1];
        }
        return link - 1;
    }

    /// Chooses new sizes for the array and the hash table, with space for one more key.
    ///
    /// @param newIndex the key that is being added if it is a positive integer, and otherwise 0
    private void rehash(int newIndex) {
        int[] integerKeysByPower = new int[Integer.SIZE + 1];
        integerKeysByPower[ceilLog2(newIndex)]++;
        int fields = 1;
        for (int i = 0; i < entryCount; i++) {
            if (!Values.isNil(values[i])) {
                integerKeysByPower[ceilLog2(indexOf(keys[i]))]++;
                fields++;
            }
        }
        // Reserve spare entries. Otherwise a table whose keys are often added and removed would be resized for each
        // new key.
        int spare = fields <= entryCount ? (fields + array.length / 16) / 4 : 0;
        budget.chargeSteps(8 + array.length / 4);
        for (int i = 0; i < array.length; i++) {
            if (!Values.isNil(array[i])) {
                integerKeysByPower[ceilLog2(i + 1)]++;
                fields++;
            }
        }
        // Find the greatest power of two n for which more than half of the keys 1 to n are in use.
        int slots = 0;
        int keysInArray = 0;
        int integerKeyCount = 0;
        for (int power = 0; (1 << power) / 2 < fields; power++) {
            integerKeyCount += integerKeysByPower[power];
            if (integerKeyCount > (1 << power) / 2) {
                slots = 1 << power;
                keysInArray = integerKeyCount;
            }
        }
        resize(slots, fields - keysInArray + spare);
    }

    /// Returns the exponent of the smallest power of two that is at least `number`. Returns 32 for 0.
    private static int ceilLog2(int number) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(number - 1);
    }

    /// Adds the values that this table refers to, and returns its own size in bytes.
    long addReferencesTo(LiveValues live) {
        live.addAll(array);
        for (int i = 0; i < entryCount; i++) {
            live.add(keys[i]);
            live.add(values[i]);
        }
        if (metatable != null) {
            live.add(metatable);
        }
        return TABLE_BYTES + (long) SLOT_BYTES * array.length + (long) ENTRY_BYTES * keys.length;
    }

    void reserve(int slots) {
        if (slots > array.length) {
            resize(slots, keys.length);
        }
    }

    private void resize(int slots, int fields) {
        int capacity = fields == 0 ? 0 : 1 << ceilLog2(fields);
        long growth = (long) SLOT_BYTES * (slots - array.length) + (long) ENTRY_BYTES * (capacity - keys.length);
        if (growth > 0) {
            budget.allocate(growth);
        }
        budget.chargeSteps(3L * entryCount);
        Object[] oldArray = array;
        Object[] oldKeys = keys;
        Object[] oldValues = values;
        int oldEntries = entryCount;
        if (slots != array.length) {
            array = Arrays.copyOf(array, slots);
            Arrays.fill(array, Math.min(oldArray.length, slots), slots, NIL);
        }
        keys = capacity == 0 ? NO_VALUES : new Object[capacity];
        values = capacity == 0 ? NO_VALUES : new Object[capacity];
        buckets = capacity == 0 ? NO_LINKS : new int[capacity];
        successors = capacity == 0 ? NO_LINKS : new int[capacity];
        entryCount = 0;
        for (int i = slots; i < oldArray.length; i++) {
            if (!Values.isNil(oldArray[i])) {
                define(i + 1.0, oldArray[i]);
            }
        }
        for (int i = 0; i < oldEntries; i++) {
            if (!Values.isNil(oldValues[i])) {
                define(oldKeys[i], oldValues[i]);
            }
        }
    }

    /// Evaluates the operator `#`. The result is an index that has a value while the next index has none, or 0.
    public int length() {
        int present = 0;
        int absent = array.length;
        // If the array is empty or its last slot is used, the sequence may continue in the hash table. Double the
        // index until one has no value. A binary search then finds the border.
        if (absent == 0 || !Values.isNil(array[absent - 1])) {
            present = absent++;
            while (absent < Integer.MAX_VALUE / 2 && !Values.isNil(get(absent))) {
                present = absent;
                absent *= 2;
                budget.chargeSteps(3);
            }
        }
        budget.chargeSteps(ceilLog2(absent - present) / 2);
        while (absent - present > 1) {
            int middle = (present + absent) >>> 1;
            if (Values.isNil(get(middle))) {
                absent = middle;
            } else {
                present = middle;
            }
        }
        return present;
    }

    /// Returns the first position at or after `from` that has a value, or -1 if there is none. Positions start at
    /// 0.
    public int nextPosition(int from) {
        int end = array.length + entryCount;
        int position = from;
        while (position < end && Values.isNil(valueAt(position))) {
            position++;
        }
        budget.chargeSteps(1 + (position - from) / 8);
        return position < end ? position : -1;
    }

    public Object keyAt(int position) {
        return position < array.length ? Double.valueOf(position + 1.0) : keys[position - array.length];
    }

    public Object valueAt(int position) {
        return position < array.length ? array[position] : values[position - array.length];
    }

    /// Implements the function `next`. Returns the key and the value that follow `key`, or nil at the end.
    public Object[] next(Object key) {
        int from = indexOf(key);
        if (!Values.isNil(key) && (from == 0 || from > array.length)) {
            int entry = findEntry(key);
            if (entry < 0) {
                throw ScriptError.of("invalid key to 'next'");
            }
            from = array.length + entry + 1;
        }
        int position = nextPosition(from);
        return position < 0 ? Values.of(NIL) : Values.of(keyAt(position), valueAt(position));
    }

    public int identity() {
        return identity;
    }

    public @Nullable Table metatable() {
        return metatable;
    }

    public void setMetatable(@Nullable Table table) {
        requireWritable();
        metatable = table;
    }

    /// Makes this table and all tables reachable from it read-only, so that scripts can share them.
    public void freeze() {
        if (isReadOnly) {
            return;
        }
        isReadOnly = true;
        if (metatable != null) {
            metatable.freeze();
        }
        for (int position = nextPosition(0); position >= 0; position = nextPosition(position + 1)) {
            if (valueAt(position) instanceof Table inner) {
                inner.freeze();
            }
        }
    }

    boolean isReadOnly() {
        return isReadOnly;
    }

    /// Reports all later changes to `kept`.
    void keepIn(KeptValues kept) {
        keeper = kept;
    }

    private void requireWritable() {
        if (isReadOnly) {
            throw ScriptError.ofOperator("Attempt to modify a readonly table");
        } else if (keeper != null) {
            keeper.recordChange();
        }
    }
}
