package io.murmur.leaderless.operation.message;

import io.murmur.leaderless.operation.message.PeerMessage.Serial;
import java.util.LinkedHashMap;
import java.util.Map;

/// Detects duplicates of forwarded operations. A duplicate must not be taken for a retry: the original could be
/// executed, the duplicate be refused, and the refusal ("surely not executed") reach the sender first. Mutable, owned
/// by one coordinator. Needs about 8 KiB for each coordinator that forwards operations.
public final class ForwardLog {

    /// Messages whose number is this far behind the highest of their stream count as duplicates. No coordinator has
    /// more operations in flight.
    static final int WINDOW = 1 << 16;

    /// Maximum number of streams. Beyond it, the least recently used one is forgotten: usually that of a process that
    /// has ended.
    static final int STREAMS_MAX = 256;

    /// In order of their last use, oldest first.
    private final Map<Long, Window> streams = new LinkedHashMap<>(16, 0.75f, true);

    private boolean forgetful;

    private static final class Window {
        private final long[] seen = new long[WINDOW / Long.SIZE];
        private long highest = -1;

        boolean add(long number) {
            if (number > highest) {
                forget(highest + 1, number);
                highest = number;
            } else if (number <= highest - WINDOW || has(number)) {
                return false;
            }
            seen[word(number)] |= 1L << number;
            return true;
        }

        private boolean has(long number) {
            return (seen[word(number)] & (1L << number)) != 0;
        }

        /// Clears the bits of new numbers, which may still be set for numbers one window earlier.
        private void forget(long from, long to) {
            for (long number = Math.max(from, to - WINDOW + 1); number <= to; number++) {
                seen[word(number)] &= ~(1L << number);
            }
        }

        private static int word(long number) {
            return (int) (number / Long.SIZE % (WINDOW / Long.SIZE));
        }
    }

    /// Whether a stream was forgotten, so that a duplicate may look like an original.
    public boolean hasForgotten() {
        return forgetful;
    }

    /// Records a message.
    ///
    /// @return false if it is a duplicate
    public boolean add(Serial serial) {
        Window window = streams.get(serial.stream());
        if (window == null) {
            if (streams.size() == STREAMS_MAX) {
                streams.remove(streams.keySet().iterator().next());
                forgetful = true;
            }
            window = new Window();
            streams.put(serial.stream(), window);
        }
        return window.add(serial.number());
    }
}
