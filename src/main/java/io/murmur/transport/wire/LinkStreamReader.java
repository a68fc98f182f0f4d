package io.murmur.transport.wire;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.transport.wire.message.Relayed;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/// Decodes what a [LinkStreamWriter] has written. Not thread-safe. The garbage collector frees its inflater.
public final class LinkStreamReader {

    private static final int FIRST_BUFFER_BYTES = 256 * 1024;

    private final Inflater inflater = new Inflater(true);
    private final long messageBytesMax;

    /// The next length or message, of which `filled` bytes have arrived.
    private byte[] buffer = new byte[Integer.BYTES];

    private int filled;

    /// The length of the next message, or 0 while that length is read.
    private int length;

    public LinkStreamReader(long messageBytesMax) {
        this.messageBytesMax = messageBytesMax;
    }

    /// Passes on each message that ends in `chunk`.
    ///
    /// @throws MalformedBytes if the stream is invalid. It cannot be continued then
    public void read(byte[] chunk, Consumer<Relayed> receiver) {
        inflater.setInput(chunk);
        try {
            for (int count = inflate(); count > 0; count = inflate()) {
                filled += count;
                if (filled == buffer.length) {
                    onBufferFull(receiver);
                }
            }
        } catch (DataFormatException _) {
            throw new MalformedBytes("the stream of a link cannot be decompressed");
        }
    }

    private int inflate() throws DataFormatException {
        return inflater.inflate(buffer, filled, buffer.length - filled);
    }

    private void onBufferFull(Consumer<Relayed> receiver) {
        if (length == 0) {
            length = new BytesReader(buffer).i32();
            if (length <= 0 || length > messageBytesMax) {
                throw new MalformedBytes(
                        "a message of a link has " + length + " bytes; murmur.transfer allows " + messageBytesMax);
            }
            begin(Math.min(length, FIRST_BUFFER_BYTES));
        } else if (filled < length) {
            // The buffer grows with the bytes that arrive, not with the length that the sender claims.
            buffer = Arrays.copyOf(buffer, (int) Math.min(length, 2L * filled));
        } else {
            BytesReader in = new BytesReader(buffer);
            Relayed message = Relayed.readFrom(in);
            in.expectEnd();
            length = 0;
            begin(Integer.BYTES);
            receiver.accept(message);
        }
    }

    private void begin(int bytes) {
        buffer = new byte[bytes];
        filled = 0;
    }
}
