package io.murmur.load.delay;

import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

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
        return measure(earlier, List.of(), client, command);
    }

    /// Does the same at the end of a pipeline.
    static ReportedTrace after(List<List<String>> pipeline, RespClient client, String... command) throws IOException {
        return measure(pipeline.size(), pipeline, client, command);
    }

    private static ReportedTrace measure(int earlier, List<List<String>> pipeline, RespClient client, String... command)
            throws IOException {
        List<List<String>> commands = new ArrayList<>(pipeline);
        commands.add(Stream.concat(Stream.of("KV.DELAYS"), Stream.of(command)).toList());
        long began = System.nanoTime();
        client.sendAll(commands);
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

    /// The time of a kind, such as `waiting`, or of a stage of the path, such as `link`.
    long timeOf(String name) {
        long micros = 0;
        // Each span has a stage, a node, a kind and a time.
        for (int at = words.indexOf("path") + 1; !words.get(at).equals("hops"); at += 4) {
            boolean counts = words.get(at).equals(name) || words.get(at + 2).equals(name);
            micros += counts ? Long.parseLong(words.get(at + 3)) : 0;
        }
        return micros;
    }

    /// The first node at which this stage took time.
    String nodeOf(String stage) {
        return words.get(words.indexOf(stage) + 1);
    }

    long total() {
        return number("total");
    }

    /// The difference between the breakdown's total and the client's measurement, as a share of the latter.
    double difference() {
        return Math.abs(measured - total()) / (double) measured;
    }
}
