package io.murmur.server.redis.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.resp.RespVersion;
import io.murmur.server.redis.comparison.Trial.Outcome;
import io.murmur.server.redis.fixture.RawClient;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Runs trials on one server. It sends many trials as one pipeline that ends with `QUIT`, and reads until the server
/// closes the connection. So it never has to guess how many replies a command has.
final class TrialRunner {

    private final int port;

    TrialRunner(int port) {
        this.port = port;
    }

    /// Returns the outcomes in the order of the trials.
    List<Outcome> run(List<Trial> trials) throws IOException {
        Map<Trial, Outcome> outcomes = new HashMap<>();
        for (RespVersion protocol : RespVersion.values()) {
            runTogether(
                    trials.stream()
                            .filter(trial -> trial.protocol() == protocol && !trial.needsOwnConnection())
                            .toList(),
                    outcomes);
        }
        for (Trial trial : trials) {
            if (trial.needsOwnConnection()) {
                outcomes.put(trial, runAlone(trial));
            }
        }
        return trials.stream().map(outcomes::get).toList();
    }

    /// Runs trials of one protocol on the same keys, which is much faster. Only the last outcome has the data.
    List<Outcome> runOnSameKeys(List<Trial> trials) throws IOException {
        List<List<String>> requests = new ArrayList<>(Trial.creationOf(trials));
        int start = requests.size();
        trials.forEach(trial -> requests.addAll(trial.requests()));
        int dataStart = requests.size();
        requests.addAll(Trial.inspectionOf(trials));
        List<String> replies = exchange(trials.getFirst().protocol(), requests);
        assertEquals(requests.size(), replies.size(), () -> "the number of replies after " + trials.getFirst());
        List<Outcome> outcomes = new ArrayList<>();
        for (Trial trial : trials) {
            int end = start + trial.requests().size();
            List<String> data = end == dataStart ? replies.subList(end, replies.size()) : List.of();
            outcomes.add(trial.outcomeOf(replies.subList(start, end), data));
            start = end;
        }
        return outcomes;
    }

    private void runTogether(List<Trial> trials, Map<Trial, Outcome> outcomes) throws IOException {
        if (trials.isEmpty()) {
            return;
        }
        List<List<String>> requests = new ArrayList<>();
        List<Integer> starts = new ArrayList<>();
        for (Trial trial : trials) {
            requests.addAll(trial.preparation());
            starts.add(requests.size());
            requests.addAll(trial.requests());
            starts.add(requests.size());
            requests.addAll(trial.inspection());
            starts.add(requests.size());
        }
        List<String> replies = exchange(trials.getFirst().protocol(), requests);
        assertEquals(requests.size(), replies.size(), () -> "the number of replies after " + trials.getFirst());
        for (int i = 0; i < trials.size(); i++) {
            List<Integer> at = starts.subList(3 * i, 3 * i + 3);
            Trial trial = trials.get(i);
            outcomes.put(
                    trial,
                    trial.outcomeOf(replies.subList(at.get(0), at.get(1)), replies.subList(at.get(1), at.get(2))));
        }
    }

    private Outcome runAlone(Trial trial) throws IOException {
        List<List<String>> requests = new ArrayList<>(trial.preparation());
        int start = requests.size();
        requests.addAll(trial.requests());
        List<String> replies = exchange(trial.protocol(), requests);
        return trial.outcomeOf(replies.subList(start, replies.size()), List.of());
    }

    /// Returns the replies, without those to `HELLO` and to the final `QUIT`.
    private List<String> exchange(RespVersion protocol, List<List<String>> requests) throws IOException {
        StringBuilder pipeline = new StringBuilder();
        append(List.of("HELLO", Integer.toString(protocol.number())), pipeline);
        requests.forEach(request -> append(request, pipeline));
        append(List.of("QUIT"), pipeline);
        List<String> replies = new ArrayList<>();
        try (RawClient client = new RawClient(port)) {
            // Another thread writes, because a server may stop reading until its replies have been read.
            CompletableFuture<Void> sent =
                    CompletableFuture.runAsync(() -> send(pipeline, client), Thread::startVirtualThread);
            readAll(client, replies);
            sent.join();
        } catch (SocketTimeoutException silence) {
            List<String> request = requests.get(Math.clamp(replies.size() - 1, 0, requests.size() - 1));
            throw new IOException("no reply to " + Variant.lineOf(request), silence);
        }
        replies.removeFirst();
        if (replies.size() > requests.size() && replies.getLast().equals("+OK\r\n")) {
            replies.removeLast();
        }
        return replies;
    }

    private static void readAll(RawClient client, List<String> replies) throws IOException {
        try {
            while (true) {
                replies.add(client.readExact());
            }
        } catch (EOFException _) {
            // The server has closed the connection, as QUIT asks it to.
        }
    }

    private static void append(List<String> request, StringBuilder pipeline) {
        pipeline.append('*').append(request.size()).append("\r\n");
        for (String word : request) {
            pipeline.append('$').append(word.length()).append("\r\n");
            pipeline.append(word).append("\r\n");
        }
    }

    private static void send(StringBuilder pipeline, RawClient connection) {
        try {
            connection.socket().getOutputStream().write(pipeline.toString().getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }
}
