package io.murmur.server.redis.keyspace;

import io.murmur.bytes.SlotHash;
import io.murmur.cluster.ring.Partitions;
import io.murmur.resp.CommandError;
import io.murmur.server.redis.cluster.SlotShare;
import org.jspecify.annotations.Nullable;

/// The cursor of `SCAN`: a position among the keys, which are sorted by partition and hash. As in Redis, 0 means both
/// the beginning and the end.
///
/// Some clients, such as those in JavaScript, store numbers as floating point and so support only 53 bits. The first
/// three layouts below fit into 53 bits. A cursor stores the first slot of the partition instead of the partition's
/// number, so it stays valid if the number of partitions changes.
///
/// | prefix bits | remaining bits | the scan covers |
/// |---|---|---|
/// | 1 | 14 for the slot, 38 for the hash | all keys |
/// | 001 | 14 for the slot, 28 for the hash, 2 × 4 for the [SlotShare] | one node's share, with up to 16 members |
/// | 010 | 14 for the slot, 16 for the hash, 2 × 10 for the [SlotShare] | one node's share, with up to 1024 members |
/// | none (64 bits) | 14 for the slot, 50 for the hash | all keys; the layout of the first release |
///
/// Older releases know only the first and the last layout. They interpret the other two as a position in the first
/// partition that is not past the real position, so they skip no keys. The last layout can be distinguished from the
/// others unless there are more than 2048 partitions.
///
/// @param share the partitions that the scan covers; null at the beginning, where the port determines them
/// @param slot a slot from 0 to 16383, or [#END_SLOT]
/// @param hash an unsigned hash, truncated to the precision of the layout
record ScanCursor(@Nullable SlotShare share, int slot, long hash) {

    static final int END_SLOT = SlotHash.SLOTS;
    static final ScanCursor START = new ScanCursor(null, 0, 0);
    static final ScanCursor START_OF_ALL = new ScanCursor(SlotShare.ALL, 0, 0);
    static final ScanCursor END = new ScanCursor(null, END_SLOT, 0);

    private static final int ALL_KEYS_HASH_BITS = 38;
    private static final long ALL_KEYS_MARKER = 1L << 52;
    private static final int LEGACY_HASH_BITS = 50;
    private static final int LAYOUT_SHIFT = 50;
    private static final int BITS_AFTER_SLOT = 36;
    private static final int FEW_NODES_BITS = 4;
    private static final int MANY_NODES_BITS = 10;

    /// Returns the last position at or before the given one that a cursor can represent.
    static ScanCursor roundedDown(SlotShare share, int slot, long hash) {
        return new ScanCursor(share, slot, hash & -lowestHashBitOf(share));
    }

    private static long lowestHashBitOf(SlotShare share) {
        int bits = share.equals(SlotShare.ALL) ? ALL_KEYS_HASH_BITS : BITS_AFTER_SLOT - 2 * bitsPerNodeIndex(share);
        return 1L << (Long.SIZE - bits);
    }

    private static int bitsPerNodeIndex(SlotShare share) {
        return Math.max(share.nodeIndex(), share.unusableNodeIndex()) < 1 << FEW_NODES_BITS
                ? FEW_NODES_BITS
                : MANY_NODES_BITS;
    }

    /// Parses the cursor that a client has sent.
    ///
    /// @throws CommandError if the text is not an unsigned 64-bit number
    static ScanCursor parse(String text) {
        long bits;
        try {
            bits = Long.parseUnsignedLong(text);
        } catch (NumberFormatException _) {
            throw new CommandError("invalid cursor");
        }
        if (bits == 0) {
            return START;
        }
        // The first layout: bit 52 is set, and all higher bits are clear.
        if ((bits & -ALL_KEYS_MARKER) == ALL_KEYS_MARKER) {
            int slot = (int) ((bits ^ ALL_KEYS_MARKER) >>> ALL_KEYS_HASH_BITS);
            return new ScanCursor(SlotShare.ALL, slot, bits << (Long.SIZE - ALL_KEYS_HASH_BITS));
        }
        // The bits above bit 49 are the prefix 001 or 010, or else the slot in the layout of the first release.
        int prefix = (int) (bits >>> LAYOUT_SHIFT);
        return switch (prefix) {
            case 1 -> parseWithShare(bits, FEW_NODES_BITS);
            case 2 -> parseWithShare(bits, MANY_NODES_BITS);
            default -> roundedDown(SlotShare.ALL, prefix, bits << (Long.SIZE - LEGACY_HASH_BITS));
        };
    }

    private static ScanCursor parseWithShare(long bits, int nodeBits) {
        int slot = (int) (bits >>> BITS_AFTER_SLOT) & (END_SLOT - 1);
        int nodeIndexes = (int) bits & ((1 << (2 * nodeBits)) - 1);
        // Drops the two node indexes, and moves the hash bits to the top, which shifts out the prefix and the slot.
        long hash = bits >>> (2 * nodeBits) << (Long.SIZE - BITS_AFTER_SLOT + 2 * nodeBits);
        return new ScanCursor(new SlotShare(nodeIndexes >>> nodeBits, nodeIndexes & ((1 << nodeBits) - 1)), slot, hash);
    }

    /// Returns the last position at or before this one that can be [#marked].
    ScanCursor markable(Partitions partitions) {
        return new ScanCursor(share, slot, hash & ~markBitIn(partitions));
    }

    /// Returns this position for a client. A move of keys changes their order, so the cursor records the number of
    /// switches, as an offset from the first slot of its partition.
    ScanCursor marked(Partitions partitions, long switches) {
        if (isEnd() || share == null || switches == 0) {
            return this;
        }
        long markBit = switches % 2 * markBitIn(partitions);
        return new ScanCursor(share, firstSlotIn(partitions) + markOf(partitions, switches), hash | markBit);
    }

    /// Reverses [#marked]. Returns the beginning if keys have moved since, because the scan could otherwise skip them.
    ScanCursor unmarked(Partitions partitions, long switches) {
        if (isEnd() || share == null || switches == 0) {
            return this;
        }
        ScanCursor position = new ScanCursor(share, firstSlotIn(partitions), hash).markable(partitions);
        return equals(position.marked(partitions, switches)) ? position : new ScanCursor(share, 0, 0);
    }

    /// A partition with a single slot has no offsets, so the lowest bit of the hash stands in for them.
    private long markBitIn(Partitions partitions) {
        return share != null && partitions.slotsPerPartition() == 1 ? lowestHashBitOf(share) : 0;
    }

    private int firstSlotIn(Partitions partitions) {
        return partitions.firstSlotOf(partitions.ofSlot(slot));
    }

    private static int markOf(Partitions partitions, long switches) {
        return (int) (switches % partitions.slotsPerPartition());
    }

    /// Returns whether this cursor is past the last slot, which ends the scan.
    boolean isEnd() {
        return slot >= END_SLOT;
    }

    @Override
    public String toString() {
        if (share == null || isEnd()) {
            return "0";
        }
        if (share.equals(SlotShare.ALL)) {
            return Long.toString(
                    ALL_KEYS_MARKER | (long) slot << ALL_KEYS_HASH_BITS | hash >>> (Long.SIZE - ALL_KEYS_HASH_BITS));
        }
        int nodeBits = bitsPerNodeIndex(share);
        long layout = nodeBits == FEW_NODES_BITS ? 1 : 2;
        long nodeIndexes = (long) share.nodeIndex() << nodeBits | share.unusableNodeIndex();
        return Long.toString(layout << LAYOUT_SHIFT
                | (long) slot << BITS_AFTER_SLOT
                | hash >>> (Long.SIZE - BITS_AFTER_SLOT + 2 * nodeBits) << (2 * nodeBits)
                | nodeIndexes);
    }
}
