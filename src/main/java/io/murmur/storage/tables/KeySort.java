package io.murmur.storage.tables;

import java.util.Arrays;

/// Sorts operations of a [RowMemory] by key, and keeps the order of equal keys. All keys must be of one partition.
///
/// The beginnings of the keys are copied into one array first, because comparing them there is several times faster.
final class KeySort {

    /// The number of 8-byte words after the partition that are copied. They hold a whole dot, or the hash of a key.
    private static final int WORDS = 3;

    private final RowMemory memory;
    private final long[] addresses;
    private final long[] words;

    private KeySort(RowMemory memory, long[] addresses) {
        this.memory = memory;
        this.addresses = addresses;
        this.words = new long[WORDS * addresses.length];
        for (int i = 0; i < words.length; i++) {
            words[i] = memory.keyWord(addresses[i / WORDS], Short.BYTES + i % WORDS * Long.BYTES);
        }
    }

    /// Sorts the first `count` addresses.
    static void sort(RowMemory memory, long[] addresses, int count) {
        KeySort keys = new KeySort(memory, Arrays.copyOf(addresses, count));
        int[] order = new int[count];
        Arrays.setAll(order, position -> position);
        keys.sort(order.clone(), order, 0, count);
        for (int i = 0; i < count; i++) {
            addresses[i] = keys.addresses[order[i]];
        }
    }

    /// Sorts a range of positions into `target`. Both arrays must have the same range at first.
    private void sort(int[] source, int[] target, int from, int end) {
        if (end - from < 2) {
            return;
        }
        int middle = (from + end) >>> 1;
        sort(target, source, from, middle);
        sort(target, source, middle, end);
        int left = from;
        int right = middle;
        for (int i = from; i < end; i++) {
            boolean takesLeft = right == end || (left < middle && compare(source[left], source[right]) <= 0);
            target[i] = takesLeft ? source[left++] : source[right++];
        }
    }

    private int compare(int left, int right) {
        for (int word = 0; word < WORDS; word++) {
            int order = Long.compareUnsigned(words[WORDS * left + word], words[WORDS * right + word]);
            if (order != 0) {
                return order;
            }
        }
        return memory.compareKeys(addresses[left], addresses[right]);
    }
}
