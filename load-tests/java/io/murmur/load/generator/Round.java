package io.murmur.load.generator;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;

/// The parameters of one round of load.
///
/// @param addresses the addresses of the servers, which are assigned to the connections round-robin
/// @param codecs creates the codec for a connection to an address
/// @param depth the maximum number of requests in flight on a connection. It may exceed 1 only if the store replies
///     in request order, because each request has its own codec
/// @param readPercent the percentage of reads. The other requests are writes
/// @param perSecond the request rate of an open loop, or 0 for a closed loop
/// @param leadMillis how long the load runs before recording starts
/// @param millis how long the load is recorded
public record Round(
        List<InetSocketAddress> addresses,
        Function<InetSocketAddress, Codec> codecs,
        KeySpace space,
        int threads,
        int connections,
        int depth,
        int readPercent,
        double perSecond,
        long leadMillis,
        long millis,
        Purpose purpose) {

    private static final int BUFFER_BYTES_MIN = 32 * 1024;
    /// The maximum number of bytes that a protocol adds to a key and a value.
    private static final int FRAME_BYTES_MAX = 256;

    /// The purpose of a round.
    public enum Purpose {
        /// Writes each key once, and then ends.
        FILL,
        /// Uses uniformly distributed random keys. All requests that are due in the recorded time count, even
        /// if their reply is late.
        MEASURE,
        /// Uses random keys, with more load than the store can serve. Only replies that arrive in the recorded
        /// time count. Requests that could not be sent by the end are dropped.
        FLOOD
    }

    public Round {
        if (addresses.isEmpty() || threads < 1 || connections < threads || millis < 1 || perSecond < 0) {
            throw new IllegalArgumentException("a round needs an address, and a connection for each thread");
        }
        if (depth < 1 || (purpose == Purpose.FLOOD && perSecond == 0)) {
            throw new IllegalArgumentException("the depth must be at least 1, and a flood needs a rate");
        }
    }

    /// Returns the buffer size for all requests that one connection may have in flight.
    int bufferBytes() {
        return Math.max(BUFFER_BYTES_MIN, depth * (space.valueBytes() + FRAME_BYTES_MAX));
    }
}
