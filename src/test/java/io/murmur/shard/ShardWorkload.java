package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/// A sequence of transactions on three shards, and the checks of what the shards must hold afterwards. Each step
/// increments a counter and replaces a value. Run as a program, this class is the process whose disk is recorded or
/// made to fail.
public final class ShardWorkload {

    /// Enough steps for log segments to be reused, and for RocksDB to write and merge tables.
    public static final int STEPS = 600;
    /// Before this step the program prints a line, and waits for the end of its input.
    public static final int PAUSE_STEP = 100;
    public static final int EXIT_FAILED = 70;

    private static final int KEYS = 25 * ThreeShards.PARTITIONS;

    private ShardWorkload() {}

    /// Runs the steps. The arguments are the directory, the number of replicas, and a file that gets one byte for
    /// each acknowledged step.
    public static void main(String[] arguments) throws IOException {
        ThreeShards shards = new ThreeShards(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
        try (OutputStream acknowledged = Files.newOutputStream(Path.of(arguments[2]))) {
            for (int step = 0; step < STEPS; step++) {
                if (step == PAUSE_STEP) {
                    System.out.println("paused");
                    var _ = System.in.readAllBytes();
                } else if (step == STEPS - PAUSE_STEP) {
                    // With a smaller write buffer, most checkpoints become table files of their own.
                    shards.bufferBytes /= 4;
                    shards.restartAll(shards.checkpointMillis);
                }
                Object outcome = CompletableFuture.anyOf(run(shards, 0, step), shards.failed)
                        .join();
                if (!outcome.equals(answerTo(step))) {
                    System.out.println(outcome);
                    Runtime.getRuntime().halt(EXIT_FAILED);
                }
                acknowledged.write(1);
            }
        }
        shards.close();
    }

    private static CompletableFuture<Reply> run(ThreeShards shards, int place, int step) {
        return shards.ask(
                place,
                step % ThreeShards.PARTITIONS,
                1,
                true,
                List.of(),
                Request.of("INCR", "count"),
                Request.of("SET", "key" + step % KEYS, valueOf(step)));
    }

    /// Runs steps through one node, which must all succeed.
    public static void run(ThreeShards shards, int place, int from, int to) {
        for (int step = from; step < to; step++) {
            assertEquals(answerTo(step), run(shards, place, step).join());
        }
    }

    private static Reply answerTo(int step) {
        return new Reply.Array(List.of(new Reply.Int(step / ThreeShards.PARTITIONS + 1), Replies.OK));
    }

    public static String valueOf(int step) {
        Random random = new Random(step);
        byte[] bytes = new byte[1 + random.nextInt(18_000)];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /// Starts shards on the data in `folder`. They must hold all acknowledged steps and accept further steps.
    public static void assertRecovers(Path folder, int replicas, int acknowledged) {
        try (ThreeShards shards = new ThreeShards(folder, replicas)) {
            int steps = assertHolds(shards, 0, acknowledged);
            run(shards, 0, steps, steps + ThreeShards.PARTITIONS);
            assertEquals(List.of(), shards.failures);
        }
    }

    /// Checks the shards and returns how many steps they hold. One step may have been in flight.
    public static int assertHolds(ThreeShards shards, int place, int acknowledged) {
        int steps = 0;
        for (int partition = 0; partition < ThreeShards.PARTITIONS; partition++) {
            Reply count =
                    shards.ask(place, partition, 1, "INCRBY", "count", "0").join();
            steps += (int)
                    assertInstanceOf(Reply.Int.class, count, count::toString).value();
        }
        assertTrue(
                steps == acknowledged || steps == acknowledged + 1,
                acknowledged + " steps were acknowledged, but there are " + steps);
        for (int step = Math.max(0, steps - KEYS); step < steps; step++) {
            Reply held = shards.ask(place, step % ThreeShards.PARTITIONS, 1, "GET", "key" + step % KEYS)
                    .join();
            assertEquals(Reply.bulk(valueOf(step)), held, "step " + step);
        }
        return steps;
    }
}
