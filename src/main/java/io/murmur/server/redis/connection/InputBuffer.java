package io.murmur.server.redis.connection;

import io.murmur.resp.Decoded;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RequestDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.ScheduledFuture;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Buffers the chunks of bytes that a connection has received, and decodes them into requests. Used only on the
/// connection's event loop.
///
/// The chunks are normally not copied here. The decoder makes the only copy when it creates keys and values. A few
/// chunks may still arrive after the connection has paused reading.
///
/// Before a large argument is decoded, this class reserves memory for it in [LargeArguments]. Decoding pauses until
/// the reservation is granted or times out.
final class InputBuffer {

    private static final Reply.Failure BUSY = new Reply.Failure(
            "OVERLOADED", "the node is busy with other large values; not executed, try again a little later");
    private static final Reply.Failure SLOW = new Reply.Failure(
            "OVERLOADED", "this large value arrived too slowly while other clients were waiting; not executed");

    private final ArrayDeque<ByteBuf> chunks = new ArrayDeque<>(2);
    private final RequestDecoder decoder;
    private final ConnectionLimits limits;
    private final LargeArguments large;
    private final ConnectionLoop loop;
    private final Runnable advance;
    private @Nullable ByteBuffer view;
    /// A decoded request that must wait until all earlier commands have their replies; null if there is none.
    private @Nullable Request postponed;
    private long waitingBytes;
    /// The memory reservation of the request that is being decoded; null if it has no large argument.
    private LargeArguments.@Nullable Place reading;
    /// The memory reservation of the last complete request, until its command takes it over.
    private LargeArguments.@Nullable Place complete;
    /// The timer that limits how long a large argument waits for memory; null if no argument is waiting.
    private @Nullable ScheduledFuture<?> patience;

    /// @param isStranger whether the client still has to log in
    /// @param loop the event loop of the connection
    /// @param advance resumes the connection when a large argument has got its memory or has timed out
    InputBuffer(
            ConnectionLimits limits,
            BooleanSupplier isStranger,
            LargeArguments large,
            ConnectionLoop loop,
            Runnable advance) {
        this.decoder = new RequestDecoder(limits.request(), isStranger);
        this.large = large;
        this.loop = loop;
        this.limits = limits;
        this.advance = advance;
    }

    /// Adds a received chunk. This buffer becomes responsible for releasing it.
    void add(ByteBuf chunk) {
        if (chunks.size() > 1 && chunks.getLast().writableBytes() >= chunk.readableBytes()) {
            // Append to the last chunk, because many small chunks would use far more memory than their content.
            waitingBytes += chunk.readableBytes();
            chunks.getLast().writeBytes(chunk);
            chunk.release();
        } else if (chunk.isReadable()) {
            chunks.add(chunk);
            waitingBytes += chunk.readableBytes();
        } else {
            chunk.release();
        }
    }

    /// Puts a request back. [#next] returns it again once all earlier commands have their replies.
    void postpone(Request request) {
        postponed = request;
    }

    boolean isEmpty() {
        return postponed == null && patience == null && chunks.isEmpty();
    }

    /// Returns whether [#next] may be called.
    ///
    /// @param isIdle whether all earlier commands have their replies
    boolean hasNext(boolean isIdle) {
        return postponed == null ? patience == null && !chunks.isEmpty() : isIdle;
    }

    /// Decodes the next request. If the result is `Incomplete` and [#hasNext] is still true, call this method again.
    Decoded next() {
        Request waited = postponed;
        if (waited != null) {
            postponed = null;
            return new Decoded.Complete(waited);
        }
        ByteBuf chunk = chunks.element();
        ByteBuffer bytes = view;
        if (bytes == null) {
            bytes = chunk.nioBuffer();
            view = bytes;
        }
        int before = bytes.remaining();
        Decoded decoded = decoder.next(bytes);
        waitingBytes -= before - bytes.remaining();
        if (!bytes.hasRemaining()) {
            view = null;
            chunks.remove().release();
        } else if (decoded instanceof Decoded.Garbage) {
            discard();
        }
        switch (decoded) {
            case Decoded.Announced(int length) -> announced(length);
            case Decoded.Complete _ -> {
                complete = reading;
                reading = null;
            }
            case Decoded.Skipped _ -> stopReading();
            case Decoded.Incomplete _, Decoded.Garbage _ -> {}
        }
        return decoded;
    }

    /// Reserves memory for a large argument whose length the decoder has just read.
    private void announced(int length) {
        if (!large.areTaken()) {
            decoder.refuse(RequestDecoder.tooLarge(length, RequestDecoder.LARGE_BYTES));
            return;
        }
        LargeArguments.Place place = reading == null ? large.place(() -> loop.execute(this::enter)) : reading;
        reading = place;
        if (place.ask(length)) {
            accept(place);
        } else {
            patience = loop.schedule(this::giveUp, limits.commandTimeoutMillis());
        }
    }

    private void accept(LargeArguments.Place place) {
        decoder.accept();
        var _ = loop.schedule(() -> checkPace(place), limits.stallMillis());
    }

    /// Rejects a large argument that is still incomplete after the stall timeout, if other connections are waiting
    /// for memory. Otherwise checks again a second later.
    @SuppressWarnings("ReferenceEquality") // Each request has its own reservation.
    private void checkPace(LargeArguments.Place place) {
        if (place != reading || patience != null) {
            return;
        }
        if (large.isWaitedFor()) {
            decoder.refuse(SLOW);
            stopReading();
        } else {
            var _ = loop.schedule(() -> checkPace(place), 1_000);
        }
    }

    /// Resumes decoding after the reservation has been granted.
    private void enter() {
        ScheduledFuture<?> waited = patience;
        LargeArguments.Place place = reading;
        // The wait may have timed out just before this call.
        if (waited != null && place != null && place.isTaken()) {
            waited.cancel(false);
            patience = null;
            accept(place);
            advance.run();
        }
    }

    private void giveUp() {
        patience = null;
        stopReading();
        decoder.refuse(BUSY);
        advance.run();
    }

    private void stopReading() {
        LargeArguments.Place place = reading;
        if (place != null) {
            place.leave();
            reading = null;
        }
    }

    /// Hands over the memory reservation of the last complete request, or returns null if it has none. The caller
    /// must release the reservation.
    LargeArguments.@Nullable Place takeReservation() {
        LargeArguments.Place place = complete;
        complete = null;
        return place;
    }

    long heldBytes() {
        return waitingBytes + decoder.heldBytes() + (postponed == null ? 0 : postponed.weight());
    }

    void discard() {
        view = null;
        postponed = null;
        waitingBytes = 0;
        ScheduledFuture<?> waited = patience;
        if (waited != null) {
            waited.cancel(false);
            patience = null;
        }
        stopReading();
        LargeArguments.Place place = takeReservation();
        if (place != null) {
            place.leave();
        }
        decoder.end();
        chunks.forEach(ByteBuf::release);
        chunks.clear();
    }
}
