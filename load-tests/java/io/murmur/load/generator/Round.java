package io.murmur.load.generator;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;

/// The parameters of one round.
///
/// @param addresses of the servers; connections use them in turn
/// @param codecs creates the codec for a connection to an address
/// @param depth requests that may be under way on a connection; above 1 only for stores that answer in the
///     order of the requests, because each request has a codec of its own
/// @param readPercent share of reads, the rest are writes
/// @param perSecond requests per second of an open loop; 0 for a closed loop
/// @param leadMillis how long load runs before it is recorded
/// @param millis how long it is recorded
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
        Aim aim) {

    private static final int BUFFER_BYTES_MIN = 32 * 1024;
    /// Bytes that protocols add to a key and a value.
    private static final int FRAME_BYTES_MAX = 256;

    /// The purpose of a round.
    public enum Aim {
        /// Writes each key once, and ends with the last one.
        FILL,
        /// Uses uniformly distributed random keys. Requests due in the recorded time count, however late they
        /// are answered.
        MEASURE,
        /// The same with more load than the store can serve. Requests answered in the recorded time count.
        /// Those that could not be sent by its end are dropped.
        FLOOD
    }

    public Round {
        if (addresses.isEmpty() || threads < 1 || connections < threads || millis < 1 || perSecond < 0) {
            throw new IllegalArgumentException("needs an address, and a connection for each thread");
        }
        if (depth < 1 || (aim == Aim.FLOOD && perSecond == 0)) {
            throw new IllegalArgumentException("needs a request under way, and a flood needs a rate");
        }
    }

    /// Space for all requests that one connection may have under way.
    int bufferBytes() {
        return Math.max(BUFFER_BYTES_MIN, depth * (space.valueBytes() + FRAME_BYTES_MAX));
    }
}
