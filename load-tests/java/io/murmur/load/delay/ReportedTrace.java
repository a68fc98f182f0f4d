package io.murmur.load.delay;

import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// The latency breakdown that a node reported for one command, and the latency that the client measured. All times
/// are in microseconds.
///
/// @param measured the time from before the client sent the command until it had the reply
/// @param words the breakdown as a flat list of names and numbers
record ReportedTrace(long measured, List<String> words) {

    private static final double NANOS_PER_MICRO = 1e3;

    /// Runs a command, then requests its latency breakdown.
    static ReportedTrace of(RespClient client, String... command) throws IOException {
        return behind(0, client, command);
    }

    /// Works like [#of], on a connection that still awaits the replies to its last `earlier` commands.
    static ReportedTrace behind(int earlier, RespClient client, String... command) throws IOException {
        return measure(earlier, List.of(), client, command);
    }

    /// Works like [#of], but sends the command at the end of a pipeline.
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

    /// Returns the number that follows the first occurrence of `name`.
    long number(String name) {
        return Long.parseLong(words.get(words.indexOf(name) + 1));
    }

    /// Returns the total time of one kind, such as `waiting`, or of one stage, such as `link`.
    long timeOf(String name) {
        long micros = 0;
        // Each span has a stage, a node, a kind and a time.
        for (int at = words.indexOf("path") + 1; !words.get(at).equals("hops"); at += 4) {
            boolean counts = words.get(at).equals(name) || words.get(at + 2).equals(name);
            micros += counts ? Long.parseLong(words.get(at + 3)) : 0;
        }
        return micros;
    }

    /// Returns the first node on which this stage took time.
    String nodeOf(String stage) {
        return words.get(words.indexOf(stage) + 1);
    }

    long total() {
        return number("total");
    }

    /// Returns the difference between the breakdown's total and the client's measurement, as a fraction of the
    /// measurement.
    double difference() {
        return Math.abs(measured - total()) / (double) measured;
    }
}
