package io.murmur.resp;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A case-insensitive map from ASCII names to values. It looks up a name given as raw bytes, without allocating
/// memory.
///
/// This is an open-addressing hash table of fixed size that is at most half full. After it has been filled, any
/// thread may read it.
///
/// @param <T> the type of the values
public final class NameTable<T> {

    private final byte[][] names;
    private final @Nullable Object[] values;
    private final int mask;
    private int size;

    /// Creates an empty table that can hold `capacity` names.
    public NameTable(int capacity) {
        // A power of two, so that `& mask` replaces a modulo, and more than twice the capacity.
        int slots = Integer.highestOneBit(Math.max(4, capacity)) * 4;
        this.names = new byte[slots][];
        this.values = new Object[slots];
        this.mask = slots - 1;
    }

    /// Adds a name with its value.
    ///
    /// @throws IllegalArgumentException if the name already exists or the table is full
    public void put(String name, T value) {
        byte[] bytes = name.getBytes(StandardCharsets.US_ASCII);
        int slot = findSlot(bytes);
        if (values[slot] != null || size > mask / 2) {
            throw new IllegalArgumentException("the name \"" + name + "\" already exists, or the table is full");
        }
        names[slot] = bytes;
        values[slot] = value;
        size++;
    }

    /// Returns the value for `name`, or null if there is none.
    /// Replaces the value of a name that exists.
    public void replace(String name, UnaryOperator<T> change) {
        byte[] bytes = name.getBytes(StandardCharsets.US_ASCII);
        values[findSlot(bytes)] = change.apply(Objects.requireNonNull(get(bytes)));
    }

    @SuppressWarnings("unchecked") // Only values of type T are written.
    public @Nullable T get(byte[] name) {
        return (T) values[findSlot(name)];
    }

    public @Nullable T get(String name) {
        return get(name.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns the slot that holds `name`, or else the free slot where it belongs. Collisions are resolved by
    /// linear probing.
    private int findSlot(byte[] name) {
        int slot = hash(name) & mask;
        while (values[slot] != null && !equalsIgnoreCase(names[slot], name)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /// Returns whether `bytes` equals `word`, ignoring case.
    public static boolean matches(byte[] bytes, String word) {
        if (bytes.length != word.length()) {
            return false;
        }
        for (int i = 0; i < bytes.length; i++) {
            if (toUpperCase(bytes[i]) != toUpperCase((byte) word.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean equalsIgnoreCase(byte[] left, byte[] right) {
        if (left.length != right.length) {
            return false;
        }
        for (int i = 0; i < left.length; i++) {
            if (toUpperCase(left[i]) != toUpperCase(right[i])) {
                return false;
            }
        }
        return true;
    }

    private static int hash(byte[] name) {
        int hash = 0;
        for (byte letter : name) {
            hash = hash * 31 + toUpperCase(letter);
        }
        // Mix the high bits into the low bits, which select the slot.
        return hash ^ (hash >>> 15);
    }

    private static int toUpperCase(byte letter) {
        return letter >= 'a' && letter <= 'z' ? letter - 32 : letter;
    }
}
