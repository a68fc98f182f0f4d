package io.murmur.load.faults;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Defines the writes to each key in the catch-up drill. *Old* keys are written before the node is killed, and *new*
/// keys while it is down. While the node is down, a third of the old keys are also overwritten, and a third are
/// deleted. Of the new keys, a twentieth are overwritten and a twentieth are deleted.
///
/// Each key has one writer, which waits for the acknowledgement before it writes the key again. The last value is
/// therefore known.
///
/// @param oldKeys the number of old keys, which have the lowest key numbers
/// @param newKeys the number of new keys
record WriteSchedule(long oldKeys, long newKeys, int valueBytes) {

    /// The generation of a deleted key.
    static final int DELETED = 0;
    /// The generation of the first value.
    static final int FIRST = 1;
    /// The generation of the value that replaces the first one.
    static final int SECOND = 2;

    private static final String PREFIX = "away:";
    private static final int OLD_CYCLE = 3;
    private static final int NEW_CYCLE = 20;
    /// The positions, within each cycle of keys, of the key that is overwritten and of the key that is deleted.
    private static final int OVERWRITTEN_PLACE = 0;
    private static final int DELETED_PLACE = 1;
    private static final String NOISE = noise();

    /// One write.
    ///
    /// @param generation [#DELETED], [#FIRST], or [#SECOND]
    record Write(long key, int generation) {}

    WriteSchedule {
        if (oldKeys < 0 || newKeys < 1 || valueBytes < PREFIX.length() + 24) {
            throw new IllegalArgumentException(
                    "at least one new key is required, and values must have at least 29 bytes");
        }
    }

    private static String noise() {
        int length = 1 << 16;
        StringBuilder text = new StringBuilder(length);
        new Random(1).ints(length, '!', '~' + 1).forEach(character -> text.append((char) character));
        return text.toString();
    }

    long keys() {
        return oldKeys + newKeys;
    }

    /// Returns the name of the key with this number.
    static String name(long key) {
        return PREFIX + key;
    }

    /// Returns the value of a key: its name and generation, padded with text that compresses badly.
    String value(long key, int generation) {
        String head = name(key) + "/" + generation + " ";
        int missing = valueBytes - head.length();
        int from = (int) Math.floorMod(key * 97 + generation * 31L, (long) NOISE.length() - valueBytes);
        return head + NOISE.substring(from, from + missing);
    }

    /// Returns the Redis command for a write.
    List<String> command(Write write) {
        return write.generation() == DELETED
                ? List.of("DEL", name(write.key()))
                : List.of("SET", name(write.key()), value(write.key(), write.generation()));
    }

    /// Returns the generation that a key has at the end.
    int lastGeneration(long key) {
        int place = (int) (key % (key < oldKeys ? OLD_CYCLE : NEW_CYCLE));
        return switch (place) {
            case OVERWRITTEN_PLACE -> SECOND;
            case DELETED_PLACE -> DELETED;
            default -> FIRST;
        };
    }

    /// Returns one client's writes before the node is killed.
    Script before(int writer, int writers) {
        ArrayDeque<Write> writes = new ArrayDeque<>();
        for (long key = writer; key < oldKeys; key += writers) {
            writes.add(new Write(key, FIRST));
        }
        return new Script(this, writes, keys(), writers);
    }

    /// Returns one client's writes while the node is down. They create the new keys and change some of them soon
    /// afterwards. Changes of old keys are interleaved.
    Script during(int writer, int writers) {
        ArrayDeque<Write> changes = new ArrayDeque<>();
        for (long key = writer; key < oldKeys; key += writers) {
            if (lastGeneration(key) != FIRST) {
                changes.add(new Write(key, lastGeneration(key)));
            }
        }
        long first = oldKeys + Math.floorMod(writer - oldKeys, (long) writers);
        return new Script(this, changes, first, writers);
    }

    /// The writes of one client, window by window. Not thread-safe.
    static final class Script {

        private final WriteSchedule story;
        private final ArrayDeque<Write> oldKeyChanges;
        private final int step;
        private final ArrayDeque<Write> changes = new ArrayDeque<>();
        private long upcoming;

        private Script(WriteSchedule story, ArrayDeque<Write> oldKeyChanges, long first, int step) {
            this.story = story;
            this.oldKeyChanges = oldKeyChanges;
            this.upcoming = first;
            this.step = step;
        }

        /// Returns the next writes that may be in flight together, each to a different key. The list is empty
        /// at the end.
        List<Write> window(int size) {
            List<Write> window = new ArrayList<>(size);
            Set<Long> keys = new HashSet<>();
            while (window.size() < size) {
                Write next = next(keys);
                if (next == null) {
                    break;
                }
                window.add(next);
                keys.add(next.key());
            }
            return window;
        }

        /// Picks the next write. Changes to keys of earlier windows come first. Otherwise old and new keys
        /// alternate.
        private @Nullable Write next(Set<Long> inFlight) {
            Write change = changes.peek();
            if (change != null && !inFlight.contains(change.key())) {
                return changes.poll();
            }
            boolean isTurnOfOldKeys = !oldKeyChanges.isEmpty() && inFlight.size() % 2 == 0;
            if (isTurnOfOldKeys || upcoming >= story.keys()) {
                return oldKeyChanges.poll();
            }
            long key = upcoming;
            upcoming += step;
            if (story.lastGeneration(key) != FIRST) {
                changes.add(new Write(key, story.lastGeneration(key)));
            }
            return new Write(key, FIRST);
        }
    }
}
