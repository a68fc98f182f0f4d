package io.murmur.script.lua;

/// A string builder that charges its memory to the [Budget] before it grows.
public final class Output {
    private final StringBuilder text = new StringBuilder();
    private final Budget budget;
    private long chargedCapacity;

    public Output(Budget budget) {
        this.budget = budget;
    }

    public Output add(char character) {
        reserve(1);
        text.append(character);
        return this;
    }

    public Output add(String part) {
        reserve(part.length());
        text.append(part);
        return this;
    }

    /// Appends an integer as `size` bytes. If `size` is above eight, the additional bytes are zero.
    public Output addInteger(long bits, int size, boolean isBigEndian) {
        for (int i = 0; i < size; i++) {
            int byteIndex = isBigEndian ? size - 1 - i : i;
            add((char) (byteIndex < Long.BYTES ? (bits >>> (Byte.SIZE * byteIndex)) & 0xff : 0));
        }
        return this;
    }

    private void reserve(int additionalLength) {
        budget.chargeSteps(1);
        long needed = (long) text.length() + additionalLength;
        if (needed > chargedCapacity) {
            long newCapacity = needed + needed / 2 + 16;
            budget.allocate(newCapacity - chargedCapacity);
            chargedCapacity = newCapacity;
        }
    }

    public int length() {
        return text.length();
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
