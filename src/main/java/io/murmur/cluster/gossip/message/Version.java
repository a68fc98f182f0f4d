package io.murmur.cluster.gossip.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;

/// The version of a report about a node. Versions are compared by generation, then boot number, then report number.
///
/// A process does not know the last version of earlier processes of its node, so it begins with generation 1. When it
/// receives a newer report about its node that it did not create, it continues in the next generation. Versions
/// therefore need neither a clock nor a disk. The boot number only distinguishes processes of the same generation.
///
/// @param generation the generation, from 1
/// @param boot a random number for each start of the process; compared as an unsigned number
/// @param number the count of reports with this generation and boot number, from 1; 0 before the first
public record Version(long generation, long boot, long number) implements Comparable<Version> {

    static final int BYTES_MIN = 10;
    static final int BYTES_MAX = 28;

    /// Returns the initial version of a process that has neither sent nor received a report about its node.
    public static Version ofBoot(long boot) {
        return new Version(1, boot, 0);
    }

    /// Returns the version of the next report.
    public Version next() {
        return new Version(generation, boot, number + 1);
    }

    /// Returns a version of this process in the generation after `past` if `past` is newer, and otherwise this
    /// version.
    public Version superseding(Version past) {
        return past.compareTo(this) > 0 ? new Version(past.generation + 1, boot, 0) : this;
    }

    @Override
    public int compareTo(Version other) {
        int byGeneration = Long.compare(generation, other.generation);
        if (byGeneration != 0) {
            return byGeneration;
        }
        int byBoot = Long.compareUnsigned(boot, other.boot);
        return byBoot == 0 ? Long.compare(number, other.number) : byBoot;
    }

    void writeTo(BytesWriter out) {
        out.varint(generation).i64(boot).varint(number);
    }

    static Version readFrom(BytesReader in) {
        Version version = new Version(in.varint(), in.i64(), in.varint());
        // The upper limit ensures that a later process can exceed this version without an overflow.
        if (version.generation < 1 || version.generation > Integer.MAX_VALUE || version.number < 0) {
            throw new MalformedBytes("a report has generation " + Long.toUnsignedString(version.generation)
                    + " and number " + Long.toUnsignedString(version.number));
        }
        return version;
    }
}
