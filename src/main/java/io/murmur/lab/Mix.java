package io.murmur.lab;

/// The user's workload.
///
/// @param contentionPercent the share of commands that go to one hot key. All others go to keys of their own connection
/// @param connections per location, when throughput is measured
/// @param key the name of the keys, after their namespace and tag
public record Mix(double readPercent, int valueBytes, double contentionPercent, int connections, String key) {

    Mix withContention(double percent) {
        return new Mix(readPercent, valueBytes, percent, connections, key);
    }

    Mix withReads(double percent) {
        return new Mix(percent, valueBytes, contentionPercent, connections, key);
    }

    /// Whether the command with this number reads. Reads are spread evenly, so that even few commands have the
    /// share.
    boolean isRead(long number) {
        return Math.round((number + 1) * readPercent / 100) > Math.round(number * readPercent / 100);
    }

    String text() {
        return Figures.exact(readPercent) + "% reads, values of " + valueBytes + " bytes, "
                + Figures.exact(contentionPercent) + "% of commands on one hot key";
    }
}
