package io.murmur.storage.tables;

import java.util.Arrays;

/// Sorts entries of a [RowMemory] by key, and keeps the order of equal keys.
///
/// The first bytes in which the keys differ are copied into one array, because comparing them there is several times
/// faster.
final class KeySort {

    /// The number of 8-byte words that are copied. They reach the counter of a dot, or the name of an element.
    private static final int WORDS = 3;

    private final RowMemory memory;
    private final int[] addresses;
    private final int equalBytes;
    private final long[] words;

    private KeySort(RowMemory memory, int[] addresses) {
        this.memory = memory;
        this.addresses = addresses;
        this.equalBytes = commonPrefixLength(memory, addresses);
        this.words = new long[WORDS * addresses.length];
        for (int i = 0; i < addresses.length; i++) {
            memory.prefetchFrom(addresses, i, addresses.length);
            for (int word = 0; word < WORDS; word++) {
                words[WORDS * i + word] = memory.keyWord(addresses[i], equalBytes + word * Long.BYTES);
            }
        }
    }

    /// The rows of a large collection have a long common prefix. Other keys differ in their first word.
    private static int commonPrefixLength(RowMemory memory, int[] addresses) {
        int length = 0;
        for (; length + Long.BYTES <= memory.keyLengthOf(addresses[0]); length += Long.BYTES) {
            long first = memory.keyWord(addresses[0], length);
            for (int address : addresses) {
                if (memory.keyWord(address, length) != first) {
                    return length;
                }
            }
        }
        return length;
    }

    /// Sorts the first `count` addresses. `count` must be at least 1.
    static void sort(RowMemory memory, int[] addresses, int count) {
        KeySort keys = new KeySort(memory, Arrays.copyOf(addresses, count));
        int[] order = new int[count];
        Arrays.setAll(order, position -> position);
        keys.sort(order.clone(), order, 0, count);
        for (int i = 0; i < count; i++) {
            addresses[i] = keys.addresses[order[i]];
        }
    }

    /// Sorts a range of positions into `target`. On entry, both arrays must have the same content in that range.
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
        return memory.compareKeys(addresses[left], addresses[right], equalBytes + WORDS * Long.BYTES);
    }
}
