package io.murmur.cluster.ring;

import io.murmur.bytes.SlotHash;
import io.murmur.machine.Key;

/// Divides the slots into Q partitions of equal size; Q is a power of two.
///
/// @param count Q, 1 to 16384
public record Partitions(int count) {

    public Partitions {
        if (count < 1 || count > SlotHash.SLOTS || Integer.bitCount(count) != 1) {
            throw new IllegalArgumentException(
                    "the number of partitions is " + count + "; it must be a power of two from 1 to 16384");
        }
    }

    public int of(Key key) {
        return ofSlot(key.slot());
    }

    public int ofSlot(int slot) {
        return slot / slotsPerPartition();
    }

    /// Returns the first slot of a partition. The partition ends before the first slot of the next one.
    public int firstSlotOf(int partition) {
        return partition * slotsPerPartition();
    }

    public int slotsPerPartition() {
        return SlotHash.SLOTS / count;
    }
}
