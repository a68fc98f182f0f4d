package io.murmur.load.delay;

import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/// The latency breakdown that a node reported for one command, and the latency that the client measured. All
/// times are in microseconds.
///
/// @param measured by the client, from before it sent the command until it had the answer
/// @param words the breakdown as a flat list: names and numbers in their order
record ReportedTrace(long measured, List<String> words) {

    private static final double NANOS_PER_MICRO = 1e3;

    /// Runs a command, then requests its latency breakdown.
    static ReportedTrace of(RespClient client, String... command) throws IOException {
        return behind(0, client, command);
    }

    /// Does the same on a connection whose last `earlier` commands are not answered yet.
    static ReportedTrace behind(int earlier, RespClient client, String... command) throws IOException {
        String[] words = new String[command.length + 1];
        words[0] = "KV.DELAYS";
        System.arraycopy(command, 0, words, 1, command.length);
        long began = System.nanoTime();
        client.send(words);
        for (int i = 0; i < earlier; i++) {
            var _ = client.receive();
        }
        String answer = String.valueOf(client.receive());
        long measured = Math.round((System.nanoTime() - began) / NANOS_PER_MICRO);
        return new ReportedTrace(measured, Arrays.asList(answer.split("\n", -1)));
    }

    /// The number that follows the first `name`.
    long number(String name) {
        return Long.parseLong(words.get(words.indexOf(name) + 1));
    }

    long total() {
        return number("total");
    }

    /// The difference between the breakdown's total and the client's measurement, as a share of the latter.
    double difference() {
        return Math.abs(measured - total()) / (double) measured;
    }
}
