package io.murmur.storage.rocks;

import java.util.Arrays;

/// The byte offsets in encoded write operations at which the [Committer] fills in the chain number, which is the
/// consecutive number of a write. That number is not known yet when the operations are encoded.
public final class ChainOffsets {

    public static final ChainOffsets NONE = new ChainOffsets();

    private int[] offsets = new int[1];
    private int size;

    public void add(int offset) {
        if (size == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * size);
        }
        offsets[size++] = offset;
    }

    public int size() {
        return size;
    }

    public int get(int index) {
        return offsets[index];
    }
}
