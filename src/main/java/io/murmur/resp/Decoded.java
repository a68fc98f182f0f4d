package io.murmur.resp;

/// The result of one call of [RequestDecoder#next].
public sealed interface Decoded {

    /// The decoder has consumed the whole chunk, and needs more bytes to complete the next request.
    record Incomplete() implements Decoded {
        static final Incomplete INSTANCE = new Incomplete();
    }

    /// The decoder has read the length of a large argument, but not its bytes. The caller must call
    /// [RequestDecoder#accept] or [RequestDecoder#refuse].
    record Announced(int bytes) implements Decoded {}

    /// A complete request.
    record Complete(Request request) implements Decoded {}

    /// A request that was rejected and skipped to its end. The connection replies with the error and stays open.
    record Skipped(Reply.Failure error) implements Decoded {}

    /// The bytes are not valid RESP. The connection replies with an error and then closes, because the start of the
    /// next request cannot be found.
    record ProtocolError(String message) implements Decoded {}
}
