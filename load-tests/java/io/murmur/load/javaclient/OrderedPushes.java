package io.murmur.load.javaclient;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.murmur.client.AsyncCommands;
import io.murmur.client.ClientSettings;
import io.murmur.client.MurmurClient;
import io.murmur.client.reply.Reply;
import io.murmur.load.drill.Findings;
import io.murmur.load.target.Pause;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Pushes consecutive numbers to one list through one pipeline, and finally checks that the list has exactly these.
final class OrderedPushes implements AutoCloseable {

    private static final int PAUSE_MILLIS = 200;
    private static final int PAGE = 10_000;

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final MurmurClient db;
    private final String key;
    private final int burst;
    private final Threads thread;
    private volatile boolean isOver;
    private int sent;
    private int wrongReplies;

    /// @param burst the number of commands that are sent without waiting
    OrderedPushes(String url, Namespace namespace, int burst) {
        this.db = MurmurClient.connect(
                ClientSettings.builder().url(url).meterRegistry(meters).build());
        this.key = namespace.key("ordered");
        this.burst = burst;
        this.thread = Threads.start(1, _ -> push());
    }

    private void push() {
        AsyncCommands pipeline = db.pipeline();
        while (!isOver) {
            List<CompletableFuture<Reply>> lengths = IntStream.range(sent, sent + burst)
                    .mapToObj(number -> pipeline.call("RPUSH", key, number))
                    .toList();
            for (CompletableFuture<Reply> length : lengths) {
                wrongReplies += length.join().asLong() == ++sent ? 0 : 1;
            }
            Pause.millis(PAUSE_MILLIS);
        }
    }

    /// Stops pushing, and checks the list. Throws if a call has failed.
    void judge(Findings findings) {
        isOver = true;
        thread.join();
        long length = db.call("LLEN", key).asLong();
        int misplaced = 0;
        for (int first = 0; first < length; first += PAGE) {
            List<Reply> page = db.call("LRANGE", key, first, first + PAGE - 1).asList();
            for (int i = 0; i < page.size(); i++) {
                misplaced += page.get(i).asLong() == first + i ? 0 : 1;
            }
        }
        String line = String.format(
                Locale.ROOT,
                "pipeline on %s: %,d pushed, %,.0f retries, %,d in the list, %d misplaced, %d wrong replies",
                key,
                sent,
                meters.get("murmur.client.retries").counter().count(),
                length,
                misplaced,
                wrongReplies);
        findings.say(line);
        if (length != sent || misplaced > 0 || wrongReplies > 0) {
            findings.fault(line);
        }
    }

    @Override
    public void close() {
        isOver = true;
        db.close();
    }
}
