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

    private static final Reply.Failure RESERVATION_TIMED_OUT = new Reply.Failure(
            "OVERLOADED", "the node is busy with other large values; not executed, try again a little later");
    private static final Reply.Failure UPLOAD_TOO_SLOW = new Reply.Failure(
            "OVERLOADED", "this large value arrived too slowly while other clients were waiting; not executed");

    private final ArrayDeque<ByteBuf> chunks = new ArrayDeque<>(2);
    private final RequestDecoder decoder;
    private final ConnectionLimits limits;
    private final LargeArguments largeArguments;
    private final ConnectionLoop loop;
    private final Runnable resumeConnection;
    private @Nullable ByteBuffer firstChunkView;
    /// A decoded request that must wait until all earlier commands have their replies; null if there is none.
    private @Nullable Request postponed;
    private long undecodedBytes;
    /// The memory reservation of the request that is being decoded; null if it has no large argument.
    private LargeArguments.@Nullable Reservation currentReservation;
    /// The memory reservation of the last complete request, until its command takes it over.
    private LargeArguments.@Nullable Reservation completedReservation;
    /// The timer that limits how long a large argument waits for memory; null if no argument is waiting.
    private @Nullable ScheduledFuture<?> reservationTimer;

    /// @param needsLogin whether the client still has to log in
    /// @param loop the event loop of the connection
    /// @param resumeConnection resumes the connection when a large argument has got its memory or has timed out
    InputBuffer(
            ConnectionLimits limits,
            BooleanSupplier needsLogin,
            LargeArguments largeArguments,
            ConnectionLoop loop,
            Runnable resumeConnection) {
        this.decoder = new RequestDecoder(limits.request(), needsLogin);
        this.largeArguments = largeArguments;
        this.loop = loop;
        this.limits = limits;
        this.resumeConnection = resumeConnection;
    }

    /// Adds a received chunk. This buffer becomes responsible for releasing it.
    void add(ByteBuf chunk) {
        // The first chunk is never appended to, because the decoder's view of it would not include the new bytes.
        if (chunks.size() > 1 && chunks.getLast().writableBytes() >= chunk.readableBytes()) {
            // Append to the last chunk, because many small chunks would use far more memory than their content.
            undecodedBytes += chunk.readableBytes();
            chunks.getLast().writeBytes(chunk);
            chunk.release();
        } else if (chunk.isReadable()) {
            chunks.add(chunk);
            undecodedBytes += chunk.readableBytes();
        } else {
            chunk.release();
        }
    }

    /// Puts a request back. [#next] returns it again once all earlier commands have their replies.
    void postpone(Request request) {
        postponed = request;
    }

    boolean isEmpty() {
        return postponed == null && reservationTimer == null && chunks.isEmpty();
    }

    /// Returns whether [#next] may be called.
    ///
    /// @param isIdle whether all earlier commands have their replies
    boolean hasNext(boolean isIdle) {
        return postponed == null ? reservationTimer == null && !chunks.isEmpty() : isIdle;
    }

    /// Decodes the next request. If the result is `Incomplete` and [#hasNext] is still true, call this method again.
    Decoded next() {
        Request pending = postponed;
        if (pending != null) {
            postponed = null;
            return new Decoded.Complete(pending);
        }
        ByteBuf chunk = chunks.element();
        ByteBuffer bytes = firstChunkView;
        if (bytes == null) {
            bytes = chunk.nioBuffer();
            firstChunkView = bytes;
        }
        int remainingBefore = bytes.remaining();
        Decoded decoded = decoder.next(bytes);
        undecodedBytes -= remainingBefore - bytes.remaining();
        if (!bytes.hasRemaining()) {
            firstChunkView = null;
            chunks.remove().release();
        } else if (decoded instanceof Decoded.ProtocolError) {
            discard();
        }
        switch (decoded) {
            // The decoder has read the length of a large argument, and waits to be told whether to accept it.
            case Decoded.Announced(int length) -> reserveMemory(length);
            case Decoded.Complete _ -> {
                completedReservation = currentReservation;
                currentReservation = null;
            }
            case Decoded.Skipped _ -> releaseCurrentReservation();
            case Decoded.Incomplete _, Decoded.ProtocolError _ -> {}
        }
        return decoded;
    }

    /// Reserves memory for a large argument whose length the decoder has just read.
    private void reserveMemory(int length) {
        if (!largeArguments.areAccepted()) {
            decoder.refuse(RequestDecoder.tooLarge(length, RequestDecoder.LARGE_BYTES));
            return;
        }
        LargeArguments.Reservation reservation = currentReservation == null
                ? largeArguments.newReservation(() -> loop.execute(this::onReservationGranted))
                : currentReservation;
        currentReservation = reservation;
        if (reservation.reserve(length)) {
            accept(reservation);
        } else {
            reservationTimer = loop.schedule(this::onReservationTimeout, limits.commandTimeoutMillis());
        }
    }

    private void accept(LargeArguments.Reservation reservation) {
        decoder.accept();
        var _ = loop.schedule(() -> checkUploadProgress(reservation), limits.stallMillis());
    }

    /// Rejects a large argument that is still incomplete after the stall timeout, if other connections are waiting
    /// for memory. Otherwise checks again a second later.
    @SuppressWarnings("ReferenceEquality") // Each request has its own reservation.
    private void checkUploadProgress(LargeArguments.Reservation reservation) {
        if (reservation != currentReservation || reservationTimer != null) {
            // The request is complete or was rejected, or it is waiting for memory for another argument.
            return;
        }
        if (largeArguments.hasWaiters()) {
            decoder.refuse(UPLOAD_TOO_SLOW);
            releaseCurrentReservation();
        } else {
            var _ = loop.schedule(() -> checkUploadProgress(reservation), 1_000);
        }
    }

    /// Resumes decoding after the reservation has been granted.
    private void onReservationGranted() {
        ScheduledFuture<?> pending = reservationTimer;
        LargeArguments.Reservation reservation = currentReservation;
        // The wait may have timed out just before this call.
        if (pending != null && reservation != null && reservation.isGranted()) {
            pending.cancel(false);
            reservationTimer = null;
            accept(reservation);
            resumeConnection.run();
        }
    }

    private void onReservationTimeout() {
        reservationTimer = null;
        releaseCurrentReservation();
        decoder.refuse(RESERVATION_TIMED_OUT);
        resumeConnection.run();
    }

    private void releaseCurrentReservation() {
        LargeArguments.Reservation reservation = currentReservation;
        if (reservation != null) {
            reservation.release();
            currentReservation = null;
        }
    }

    /// Hands over the memory reservation of the last complete request, or returns null if it has none. The caller
    /// must release the reservation.
    LargeArguments.@Nullable Reservation takeReservation() {
        LargeArguments.Reservation reservation = completedReservation;
        completedReservation = null;
        return reservation;
    }

    long heldBytes() {
        return undecodedBytes + decoder.heldBytes() + (postponed == null ? 0 : postponed.weight());
    }

    void discard() {
        firstChunkView = null;
        postponed = null;
        undecodedBytes = 0;
        ScheduledFuture<?> pending = reservationTimer;
        if (pending != null) {
            pending.cancel(false);
            reservationTimer = null;
        }
        releaseCurrentReservation();
        LargeArguments.Reservation reservation = takeReservation();
        if (reservation != null) {
            reservation.release();
        }
        decoder.end();
        chunks.forEach(ByteBuf::release);
        chunks.clear();
    }
}
