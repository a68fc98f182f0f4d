package io.murmur.client.internal.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.reply.Reply;
import io.murmur.resp.Reply.Array;
import io.murmur.resp.Reply.Bool;
import io.murmur.resp.Reply.Failure;
import io.murmur.resp.Reply.Int;
import io.murmur.resp.Reply.Map;
import io.murmur.resp.Reply.Null;
import io.murmur.resp.Reply.NullArray;
import io.murmur.resp.Reply.Real;
import io.murmur.resp.Reply.Set;
import io.murmur.resp.Reply.Simple;
import io.murmur.resp.Reply.Verbatim;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.RespVersion;
import io.murmur.testing.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DecoderException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests the decoder with the output of the server's encoder, and with bytes that are not valid RESP.
final class ReplyDecoderTest {

    private static final Seeds SEEDS = Seeds.of(400, 2_000);
    private static final String MARKS = "+-:,(#_$=!*~>%0129t\r\n\r\n";

    /// A reply as the server sends it, and as the client must decode it.
    private record Sample(io.murmur.resp.Reply sent, Reply received) {}

    @Test
    void decodesRepliesThatArriveInAnyPieces() {
        for (long seed : SEEDS.stream().toArray()) {
            RandomGenerator random = new SplittableRandom(seed);
            List<Sample> samples = samples(random, 4, 4);
            assertEquals(
                    samples.stream().map(Sample::received).toList(), decode(encode(samples), random), "seed " + seed);
        }
    }

    @Test
    void damagedBytesCauseOnlyDecoderExceptions() {
        int refused = 0;
        for (long seed : SEEDS.stream().toArray()) {
            RandomGenerator random = new SplittableRandom(seed);
            byte[] bytes = encode(samples(random, 4, 4));
            int damage = seed % 2 == 0 ? 2 : 4 * bytes.length;
            for (int i = 0; i < damage; i++) {
                int value = random.nextInt(8) == 0 ? random.nextInt(256) : MARKS.charAt(random.nextInt(MARKS.length()));
                bytes[random.nextInt(bytes.length)] = (byte) value;
            }
            try {
                var _ = decode(bytes, random);
            } catch (DecoderException _) {
                refused++;
            }
        }
        assertTrue(refused >= SEEDS.minimum(1));
    }

    @Test
    void distinguishesPushesFromReplies() {
        ByteBuf in = Unpooled.copiedBuffer(">1\r\n*1\r\n:1\r\n*0\r\n", StandardCharsets.US_ASCII);
        ReplyDecoder decoder = new ReplyDecoder();

        assertEquals(
                new ReplyDecoder.Decoded(Reply.list(List.of(Reply.list(List.of(Reply.integer(1))))), true),
                decoder.next(in));
        assertEquals(new ReplyDecoder.Decoded(Reply.list(List.of()), false), decoder.next(in));
    }

    private static byte[] encode(List<Sample> samples) {
        ByteBuf out = Unpooled.buffer();
        samples.forEach(sample -> out.writeBytes(ReplyEncoder.encode(sample.sent(), RespVersion.RESP3)));
        return ByteBufUtil.getBytes(out);
    }

    private static List<Reply> decode(byte[] bytes, RandomGenerator random) {
        ReplyDecoder decoder = new ReplyDecoder();
        ByteBuf in = Unpooled.buffer();
        List<Reply> replies = new ArrayList<>();
        int pieceMax = 1 << random.nextInt(8);
        int at = 0;
        while (at < bytes.length) {
            int length = Math.min(bytes.length - at, 1 + random.nextInt(pieceMax));
            in.discardReadBytes().writeBytes(bytes, at, length);
            at += length;
            for (ReplyDecoder.Decoded next = decoder.next(in); next != null; next = decoder.next(in)) {
                replies.add(next.reply());
            }
        }
        return replies;
    }

    private static List<Sample> samples(RandomGenerator random, int count, int depth) {
        return IntStream.range(0, count).mapToObj(_ -> sample(random, depth)).toList();
    }

    private static Sample sample(RandomGenerator random, int depth) {
        long number = random.nextInt(10) == 0 ? Long.MIN_VALUE : random.nextLong() >> random.nextInt(Long.SIZE);
        byte[] bytes = new byte[random.nextInt(40)];
        random.nextBytes(bytes);
        return switch (random.nextInt(depth == 0 ? 9 : 12)) {
            case 0 -> new Sample(new Int(number), Reply.integer(number));
            case 1 -> new Sample(io.murmur.resp.Reply.bulk(bytes), Reply.string(bytes));
            case 2 -> new Sample(new Simple("é" + number), Reply.string("é" + number));
            case 3 -> new Sample(new Failure("ERR", "no " + number), Reply.error("ERR no " + number));
            case 4 -> new Sample(new Real(number / 8.0), Reply.string(new Real(number / 8.0).text()));
            case 5 -> new Sample(new Bool(number > 0), Reply.integer(number > 0 ? 1 : 0));
            case 6 -> new Sample(new Null(), Reply.NULL);
            case 7 -> new Sample(new NullArray(), Reply.NULL);
            case 8 -> new Sample(new Verbatim("a\r\n" + number), Reply.string("a\r\n" + number));
            default -> aggregate(samples(random, random.nextInt(5), depth - 1), random.nextBoolean());
        };
    }

    private static Sample aggregate(List<Sample> elements, boolean isListing) {
        List<io.murmur.resp.Reply> sent = elements.stream().map(Sample::sent).toList();
        List<Reply> received = elements.stream().map(Sample::received).toList();
        if (!isListing && elements.size() % 2 == 0) {
            return new Sample(new Map(sent), Reply.map(received));
        }
        return new Sample(isListing ? new Array(sent) : new Set(sent), Reply.list(received));
    }
}
