package io.murmur.lab.linear;

import io.murmur.engine.keyspace.Item;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The values of a group's keys. Immutable.
///
/// The values are stored in rows of 32, and a changed state shares all other rows with the original. This matters
/// because a group may have thousands of keys, and a history may have a hundred thousand changes.
final class State {

    private static final int ROW_SIZE = 32;

    private final @Nullable Item[][] rows;
    private final int hash;

    private State(@Nullable Item[][] rows, int hash) {
        this.rows = rows;
        this.hash = hash;
    }

    /// Returns a state with `keyCount` keys, none of which has a value.
    static State empty(int keyCount) {
        return new State(new Item[(keyCount + ROW_SIZE - 1) / ROW_SIZE][ROW_SIZE], 0);
    }

    @Nullable
    Item get(int keyIndex) {
        return rows[keyIndex / ROW_SIZE][keyIndex % ROW_SIZE];
    }

    /// Returns a state in which `keyIndex` has `item`. Returns this state if that is already so.
    State with(int keyIndex, @Nullable Item item) {
        Item previous = get(keyIndex);
        if (previous == null ? item == null : previous.equals(item)) {
            return this;
        }
        @Nullable Item[][] changed = rows.clone();
        changed[keyIndex / ROW_SIZE] = rows[keyIndex / ROW_SIZE].clone();
        changed[keyIndex / ROW_SIZE][keyIndex % ROW_SIZE] = item;
        // The hash is a sum over the keys, so only this key's term is replaced.
        return new State(changed, hash - hashOf(keyIndex, previous) + hashOf(keyIndex, item));
    }

    private static int hashOf(int keyIndex, @Nullable Item item) {
        return item == null ? 0 : (item.hashCode() + keyIndex) * 0x9E3779B1;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof State that) || hash != that.hash) {
            return false;
        }
        for (int row = 0; row < rows.length; row++) {
            if (!Arrays.equals(rows[row], that.rows[row])) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
