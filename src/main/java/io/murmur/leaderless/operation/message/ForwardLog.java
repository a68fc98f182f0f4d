package io.murmur.leaderless.operation.message;

import io.murmur.leaderless.operation.message.PeerMessage.Serial;
import java.util.LinkedHashMap;
import java.util.Map;

/// Detects duplicates among the operations that other nodes forward to this coordinator.
///
/// A duplicate must be dropped, not treated as a retry. Otherwise the original could be executed and the duplicate
/// refused, and the reply "not executed" could reach the sender first.
///
/// Each sending coordinator numbers its messages in a *stream*. The log needs about 8 KiB per stream. It is mutable
/// and belongs to one coordinator.
public final class ForwardLog {

    /// The number of recent messages that are tracked per stream. Older messages count as duplicates. No coordinator
    /// has more operations in flight than this.
    static final int WINDOW_SIZE = 1 << 16;

    /// The maximum number of streams. Beyond this limit, the least recently used stream is forgotten. It usually
    /// belongs to a process that has ended.
    static final int STREAMS_MAX = 256;

    /// The window of each stream, with the least recently used stream first.
    private final Map<Long, Window> streams = new LinkedHashMap<>(16, 0.75f, true);

    private boolean hasEvictedStream;

    /// A sliding window over one stream, with one bit for each message number that has been received.
    private static final class Window {
        private final long[] receivedBits = new long[WINDOW_SIZE / Long.SIZE];
        private long highest = -1;

        boolean add(long number) {
            if (number > highest) {
                clearRange(highest + 1, number);
                highest = number;
            } else if (number <= highest - WINDOW_SIZE || contains(number)) {
                return false;
            }
            // Java uses only the low six bits of the shift distance, which select the bit within the word.
            receivedBits[wordIndex(number)] |= 1L << number;
            return true;
        }

        private boolean contains(long number) {
            return (receivedBits[wordIndex(number)] & (1L << number)) != 0;
        }

        /// Clears the bits of the numbers that enter the window. They may still be set for the numbers one window
        /// earlier.
        private void clearRange(long from, long to) {
            for (long number = Math.max(from, to - WINDOW_SIZE + 1); number <= to; number++) {
                receivedBits[wordIndex(number)] &= ~(1L << number);
            }
        }

        private static int wordIndex(long number) {
            return (int) (number / Long.SIZE % (WINDOW_SIZE / Long.SIZE));
        }
    }

    /// Returns whether a stream has been forgotten. After that, a duplicate may look like an original.
    public boolean hasEvictedStream() {
        return hasEvictedStream;
    }

    /// Records a message.
    ///
    /// @return false if the message is a duplicate
    public boolean add(Serial serial) {
        Window window = streams.get(serial.stream());
        if (window == null) {
            if (streams.size() == STREAMS_MAX) {
                streams.remove(streams.keySet().iterator().next());
                hasEvictedStream = true;
            }
            window = new Window();
            streams.put(serial.stream(), window);
        }
        return window.add(serial.number());
    }
}
