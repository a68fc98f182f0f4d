package io.murmur.leaderless.merkle;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.util.Arrays;

/// A growing list of 64-bit items, without boxing. Not thread-safe.
public final class ItemList {

    private long[] items = new long[16];
    private int size;

    public void add(long item) {
        if (size == items.length) {
            items = Arrays.copyOf(items, 2 * size);
        }
        items[size++] = item;
    }

    public void addAll(ItemList others) {
        for (int i = 0; i < others.size; i++) {
            add(others.items[i]);
        }
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public long get(int index) {
        return items[index];
    }

    /// Returns the items as a new array in ascending signed order, for binary search.
    public long[] sorted() {
        long[] sorted = toArray();
        Arrays.sort(sorted);
        return sorted;
    }

    public long[] toArray() {
        return Arrays.copyOf(items, size);
    }

    /// Returns the items that are in exactly one of the lists. Neither list may contain an item twice.
    public static ItemList difference(ItemList left, ItemList right) {
        ItemList difference = new ItemList();
        addMissing(left, right.sorted(), difference);
        addMissing(right, left.sorted(), difference);
        return difference;
    }

    private static void addMissing(ItemList source, long[] sorted, ItemList target) {
        for (int i = 0; i < source.size; i++) {
            if (Arrays.binarySearch(sorted, source.items[i]) < 0) {
                target.add(source.items[i]);
            }
        }
    }

    public void writeTo(BytesWriter out) {
        out.varint(size);
        for (int i = 0; i < size; i++) {
            out.i64(items[i]);
        }
    }

    /// Decodes a list.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes end too early
    public static ItemList readFrom(BytesReader in) {
        // Limit the count to what the remaining bytes can hold.
        int count = in.count(in.remaining() / Long.BYTES);
        ItemList list = new ItemList();
        for (int i = 0; i < count; i++) {
            list.add(in.i64());
        }
        return list;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ItemList that && Arrays.equals(items, 0, size, that.items, 0, that.size);
    }

    @Override
    public int hashCode() {
        int hash = size;
        for (int i = 0; i < size; i++) {
            hash = 31 * hash + Long.hashCode(items[i]);
        }
        return hash;
    }

    @Override
    public String toString() {
        return "ItemList of " + size;
    }
}
