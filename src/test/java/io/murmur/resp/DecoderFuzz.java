package io.murmur.resp;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The fuzz target that `load-tests/run fuzz decoder` calls with random bytes. The decoder must return the same
/// requests no matter how the bytes are split. It must never hold more of a request than the limits allow.
public final class DecoderFuzz {

    private static final RequestLimits LIMITS = new RequestLimits(4096, 1024, 32, 256);
    private static final int PIECE_BYTES_MAX = 16;

    private DecoderFuzz() {}

    /// Called by Jazzer.
    public static void fuzzerTestOneInput(byte[] input) {
        compare(List.of(input), pieces(input));
    }

    /// Splits the input into pieces whose lengths depend on its bytes.
    private static List<byte[]> pieces(byte[] input) {
        List<byte[]> pieces = new ArrayList<>();
        int from = 0;
        while (from < input.length) {
            int to = Math.min(input.length, from + 1 + (input[from] & 0xFF) % PIECE_BYTES_MAX);
            pieces.add(Arrays.copyOfRange(input, from, to));
            from = to;
        }
        return pieces;
    }

    static void compare(List<byte[]> one, List<byte[]> other) {
        List<String> expected = decode(one);
        List<String> actual = decode(other);
        if (!expected.equals(actual)) {
            throw new AssertionError("one came to " + expected + ", the other to " + actual);
        }
    }

    private static List<String> decode(List<byte[]> pieces) {
        RequestDecoder decoder = new RequestDecoder(LIMITS);
        List<String> requests = new ArrayList<>();
        for (byte[] piece : pieces) {
            ByteBuffer chunk = ByteBuffer.wrap(piece);
            Decoded decoded = decoder.next(chunk);
            while (!(decoded instanceof Decoded.Incomplete)) {
                requests.add(show(decoded));
                if (decoded instanceof Decoded.ProtocolError) {
                    return requests;
                }
                decoded = decoder.next(chunk);
            }
            if (decoder.heldBytes() > LIMITS.requestBytesMax() + LIMITS.inlineBytesMax()) {
                throw new AssertionError("holds " + decoder.heldBytes() + " bytes of a request");
            }
        }
        return requests;
    }

    private static String show(Decoded decoded) {
        if (!(decoded instanceof Decoded.Complete(Request request))) {
            return decoded.toString();
        }
        List<String> words = new ArrayList<>();
        for (int i = 0; i < request.size(); i++) {
            words.add(Arrays.toString(request.bytesAt(i)));
        }
        return words.toString();
    }
}
