package io.murmur.encoding.hyperloglog;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.util.Arrays;
import java.util.Collection;

/// An immutable HyperLogLog sketch, which estimates how many distinct elements were added to it.
///
/// If few registers are nonzero, they are stored as pairs of index and value. Otherwise all registers are stored with
/// 6 bits each (12 KiB). The encoding is canonical: sketches with equal registers have equal bytes.
public final class HyperLogLog {

    /// The number of registers.
    static final int REGISTERS = 1 << 14;

    /// The greatest value of a register. 14 of the 64 hash bits select the register. The value is the position
    /// of the first 1 bit among the other 50, or 51 if they are all zero.
    static final int VALUE_MAX = 51;

    /// The size of the dense encoding.
    static final int PACKED_BYTES = REGISTERS * 6 / 8;

    private static final int SPARSE = 0;
    private static final int DENSE = 1;
    /// The maximum number of registers that are stored as pairs. A pair usually takes two bytes, and at most four.
    private static final int PAIRS_MAX = 4_096;

    private static final long SEED = 0xadc83b19L;

    /// The sketch without elements.
    public static final HyperLogLog EMPTY = of(new byte[REGISTERS]);

    private final byte[] encoded;

    private HyperLogLog(byte[] encoded) {
        this.encoded = encoded;
    }

    /// Returns the sketch of these elements.
    public static HyperLogLog ofElements(Collection<byte[]> elements) {
        byte[] registers = new byte[REGISTERS];
        for (byte[] element : elements) {
            Register.of(element).raise(registers);
        }
        return of(registers);
    }

    /// The register that an element maps to, and the minimum value that the register has after the element is
    /// added.
    record Register(int index, int value) {
        static Register of(byte[] element) {
            long hash = MurmurHash64.hash(element, SEED);
            // The extra 1 bit caps the value at VALUE_MAX.
            long remainingBits = (hash >>> 14) | (1L << 50);
            return new Register((int) hash & (REGISTERS - 1), Long.numberOfTrailingZeros(remainingBits) + 1);
        }

        /// Raises the register to this value, and returns whether it changed.
        boolean raise(byte[] registers) {
            boolean rises = registers[index] < value;
            if (rises) {
                registers[index] = (byte) value;
            }
            return rises;
        }
    }

    /// Returns the union of these sketches.
    public static HyperLogLog union(Collection<HyperLogLog> sketches) {
        if (sketches.size() == 1) {
            return sketches.iterator().next();
        }
        byte[] registers = new byte[REGISTERS];
        for (HyperLogLog sketch : sketches) {
            sketch.raise(registers);
        }
        return of(registers);
    }

    /// Creates a sketch from its registers. No register may exceed [#VALUE_MAX].
    static HyperLogLog of(byte[] registers) {
        int nonzeroCount = 0;
        for (byte register : registers) {
            nonzeroCount += register == 0 ? 0 : 1;
        }
        BytesWriter out = new BytesWriter(nonzeroCount > PAIRS_MAX ? PACKED_BYTES + 1 : 4 * nonzeroCount + 4);
        if (nonzeroCount > PAIRS_MAX) {
            return new HyperLogLog(
                    out.u8(DENSE).raw(DenseRegisters.pack(registers)).toByteArray());
        }
        out.u8(SPARSE).varint(nonzeroCount);
        int previousIndex = -1;
        for (int i = 0; i < REGISTERS; i++) {
            if (registers[i] != 0) {
                // A pair stores the distance from the previous index, which usually fits into one byte.
                out.varint(i - previousIndex).u8(registers[i]);
                previousIndex = i;
            }
        }
        return new HyperLogLog(out.toByteArray());
    }

    byte[] registers() {
        byte[] registers = new byte[REGISTERS];
        raise(registers);
        return registers;
    }

    /// Raises each of `registers` to the corresponding value in this sketch, if that value is greater.
    private void raise(byte[] registers) {
        BytesReader in = new BytesReader(encoded);
        if (in.u8() == DENSE) {
            byte[] ownRegisters = DenseRegisters.unpack(encoded, 1);
            for (int i = 0; i < REGISTERS; i++) {
                registers[i] = (byte) Math.max(registers[i], ownRegisters[i]);
            }
            return;
        }
        int count = in.count(PAIRS_MAX);
        int index = -1;
        for (int i = 0; i < count; i++) {
            index += in.count(REGISTERS);
            registers[index] = (byte) Math.max(registers[index], in.u8());
        }
    }

    /// Appends the encoded form, which is self-delimiting.
    public void writeTo(BytesWriter out) {
        out.raw(encoded);
    }

    /// Returns the size of the encoded form in bytes.
    public int length() {
        return encoded.length;
    }

    /// Decodes a sketch that [#writeTo] has written.
    ///
    /// @throws MalformedBytes if the bytes are not a valid sketch
    public static HyperLogLog readFrom(BytesReader in) {
        int encoding = in.u8();
        return switch (encoding) {
            case SPARSE -> readSparse(in);
            case DENSE -> readDense(in);
            default -> throw new MalformedBytes("registers of form " + encoding + " are not known to this version");
        };
    }

    private static HyperLogLog readDense(BytesReader in) {
        HyperLogLog sketch = of(DenseRegisters.unpack(in.raw(PACKED_BYTES), 0));
        if (sketch.encoded[0] != DENSE) {
            throw new MalformedBytes("registers are not in their shortest form");
        }
        return sketch;
    }

    private static HyperLogLog readSparse(BytesReader in) {
        int count = in.count(PAIRS_MAX);
        BytesWriter out = new BytesWriter(4 * count + 4);
        out.u8(SPARSE).varint(count);
        int index = -1;
        for (int i = 0; i < count; i++) {
            int gap = in.count(REGISTERS);
            int value = in.u8();
            index += gap;
            if (gap == 0 || index >= REGISTERS || value == 0 || value > VALUE_MAX) {
                throw new MalformedBytes("register " + index + " is given the value " + value + " after a gap of " + gap
                        + "; there are " + REGISTERS + " in order, with values from 1 to " + VALUE_MAX);
            }
            out.varint(gap).u8(value);
        }
        return new HyperLogLog(out.toByteArray());
    }

    /// Returns whether adding the elements of `other` would leave this sketch unchanged.
    public boolean includes(HyperLogLog other) {
        byte[] raised = registers();
        byte[] ownRegisters = raised.clone();
        other.raise(raised);
        return Arrays.equals(ownRegisters, raised);
    }

    /// Estimates the number of distinct elements. The standard error is 0.81 %.
    public long estimate() {
        return Estimator.estimate(registers());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof HyperLogLog that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }

    @Override
    public String toString() {
        return "HyperLogLog[~" + estimate() + ", " + length() + " bytes, " + Integer.toHexString(hashCode()) + "]";
    }
}
