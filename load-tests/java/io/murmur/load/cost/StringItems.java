package io.murmur.load.cost;

import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/// The items that read or change a small part of one large string.
final class StringItems {

    private static final String KEY = "string";
    private static final int TIMES = 200;
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int EXPIRY_SECONDS = 100_000;

    private StringItems() {}

    static void string(Trial trial) throws IOException, InterruptedException {
        RespClient client = trial.client();
        int size = trial.size();
        client.expect("OK", "SET", KEY, letters(size));
        setBits(trial, "SETBIT in a string");
        trial.repeat("APPEND", TIMES, i -> client.expect(size + i + 1, "APPEND", KEY, "x"));
        trial.repeat("EXPIRE", TIMES, i -> client.expect(1, "EXPIRE", KEY, Integer.toString(EXPIRY_SECONDS - i)));
        trial.repeat("TTL", TIMES, _ -> {
            String reply = String.valueOf(client.call("TTL", KEY));
            if (!reply.matches("9[0-9]{4}")) {
                throw new IOException("TTL returned " + reply + " instead of almost " + EXPIRY_SECONDS);
            }
        });
        trial.repeat("STRLEN", TIMES, _ -> client.expect(size + TIMES, "STRLEN", KEY));
    }

    /// Measures SETBIT on a dense bitmap, such as a Bloom filter. The bitmap is written in chunks, because it is
    /// too large for one argument.
    static void bitmap(Trial trial) throws IOException, InterruptedException {
        for (int from = 0; from < trial.size(); from += CHUNK_BYTES) {
            int bytes = Math.min(CHUNK_BYTES, trial.size() - from);
            trial.client().expect(from + bytes, "SETRANGE", KEY, Integer.toString(from), letters(bytes));
        }
        setBits(trial, "SETBIT in a bitmap");
    }

    /// Sets the first bit of bytes throughout the string. That bit is 0 in every letter.
    private static void setBits(Trial trial, String name) throws IOException, InterruptedException {
        RespClient client = trial.client();
        IntFunction<String> offset = i -> Long.toString(8L * i * (trial.size() / TIMES));
        trial.awaitIdle();
        trial.repeat(name, TIMES, i -> client.expect(0, "SETBIT", KEY, offset.apply(i), "1"));
        client.expect(1, "GETBIT", KEY, offset.apply(0));
        client.expect(1, "GETBIT", KEY, offset.apply(TIMES - 1));
    }

    private static String letters(int count) {
        StringBuilder letters = new StringBuilder(count);
        new SplittableRandom().ints(count, 'a', 'z' + 1).forEach(letters::appendCodePoint);
        return letters.toString();
    }
}
