package io.murmur.load.bench;

import io.murmur.load.generator.RoundListener;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;

/// Loads a new hash or sorted set through one connection, in pipelines of ten commands with 1,000 members each.
///
/// Members have twelve bytes and arrive in scattered order. Values and scores are random. The requests are encoded
/// in advance, so that the client costs almost nothing during a run.
public final class BulkLoad {

    public static final int MEMBERS_PER_COMMAND = 1_000;
    public static final int COMMANDS_PER_PIPELINE = 10;

    private static final int MEMBERS_PER_PIPELINE = MEMBERS_PER_COMMAND * COMMANDS_PER_PIPELINE;
    private static final String KEY = "bulk";
    private static final int TIMEOUT_MILLIS = 120_000;
    private static final long ELEVEN_DIGITS = 10_000_000_000L;
    private static final long PRIME = 2_654_435_761L;

    /// The type of the collection.
    public enum Type {
        HASH("HSET", "HLEN"),
        SORTED_SET("ZADD", "ZCARD");

        private final String add;
        private final String count;

        Type(String add, String count) {
            this.add = add;
            this.count = count;
        }
    }

    private final Type type;
    private final List<byte[]> pipelines = new ArrayList<>();

    /// @param members the size of the collection, which is rounded up to whole pipelines
    public BulkLoad(Type type, long members) {
        this.type = type;
        SplittableRandom random = new SplittableRandom(1);
        for (int first = 0; first < members; first += MEMBERS_PER_PIPELINE) {
            List<List<String>> commands = new ArrayList<>();
            for (int number = 0; number < COMMANDS_PER_PIPELINE; number++) {
                commands.add(command(first + number * MEMBERS_PER_COMMAND, random));
            }
            pipelines.add(RespClient.encode(commands));
        }
    }

    private List<String> command(int first, SplittableRandom random) {
        List<String> words = new ArrayList<>(List.of(type.add, KEY));
        for (int number = first; number < first + MEMBERS_PER_COMMAND; number++) {
            String value = Integer.toString(random.nextInt(Integer.MAX_VALUE));
            words.addAll(type == Type.HASH ? List.of(member(number), value) : List.of(value, member(number)));
        }
        return words;
    }

    /// Returns twelve bytes that differ for each number. Successive numbers are not neighbours in sort order.
    public static String member(int number) {
        return "e" + (ELEVEN_DIGITS + number * PRIME % (9 * ELEVEN_DIGITS));
    }

    /// Loads the collection, checks its size, and deletes it. An operation is one member.
    ///
    /// @param secondsMax the time after which no further pipeline is sent
    /// @param watch called before the first pipeline and after the last reply
    public PipelineRun run(InetSocketAddress address, double secondsMax, RoundListener watch) {
        try (RespClient client = new RespClient(address, TIMEOUT_MILLIS)) {
            client.call("DEL", KEY);
            PipelineRun run;
            watch.started();
            try {
                run = load(client, secondsMax);
            } finally {
                watch.ended();
            }
            client.expect(run.operations(), type.count, KEY);
            client.expect(1, "DEL", KEY);
            return run;
        } catch (IOException e) {
            return PipelineRun.failed(e.toString());
        }
    }

    private PipelineRun load(RespClient client, double secondsMax) throws IOException {
        Histogram nanos = new Histogram(3);
        long startNanos = System.nanoTime();
        long lastNanos = startNanos;
        for (byte[] pipeline : pipelines) {
            client.sendEncoded(pipeline);
            for (int number = 0; number < COMMANDS_PER_PIPELINE; number++) {
                client.expectNext(MEMBERS_PER_COMMAND, type.add);
            }
            long nowNanos = System.nanoTime();
            nanos.recordValue(nowNanos - lastNanos);
            lastNanos = nowNanos;
            if ((lastNanos - startNanos) / 1e9 >= secondsMax) {
                break;
            }
        }
        long members = nanos.getTotalCount() * MEMBERS_PER_PIPELINE;
        return new PipelineRun(
                members,
                members * 1e9 / (lastNanos - startNanos),
                nanos.getValueAtPercentile(50) / 1e6,
                nanos.getValueAtPercentile(99) / 1e6,
                nanos.getMaxValue() / 1e6,
                "");
    }
}
