package io.murmur.lab;

/// The workload that the user has described with the options of the lab.
///
/// @param contentionPercent the share of commands that go to one hot key. All other commands use keys that belong to
///     their connection
/// @param connections the number of connections per location during the throughput measurement
/// @param key the base name of the keys, which follows their namespace and hash tag
public record Mix(double readPercent, int valueBytes, double contentionPercent, int connections, String key) {

    Mix withContention(double percent) {
        return new Mix(readPercent, valueBytes, percent, connections, key);
    }

    Mix withReads(double percent) {
        return new Mix(percent, valueBytes, contentionPercent, connections, key);
    }

    /// Returns whether the command with this number is a read. Reads are spread evenly, so that even a short run
    /// has the requested share.
    boolean isRead(long number) {
        // A command is a read if it raises the rounded number of reads that are due so far.
        return Math.round((number + 1) * readPercent / 100) > Math.round(number * readPercent / 100);
    }

    String text() {
        return Figures.formatExact(readPercent) + "% reads, values of " + valueBytes + " bytes, "
                + Figures.formatExact(contentionPercent) + "% of commands on one hot key";
    }
}
