package io.murmur.client;

import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.Objects;

/// A job that has used up its attempts. It stays in its [JobQueue] until it is revived or discarded. Immutable and
/// thread-safe.
///
/// @param <T> the type of the payload
public final class DeadJob<T> {
    private final QueueStore store;
    private final Codec<T> codec;
    private final String ticket;
    private final Reply payload;
    private final String lastFailure;

    DeadJob(QueueStore store, Codec<T> codec, List<Reply> fields) {
        this.store = store;
        this.codec = codec;
        this.ticket = fields.get(0).toString();
        this.payload = fields.get(1);
        this.lastFailure = fields.get(2).toString();
    }

    /// Returns the id that the job got when it was added.
    public long id() {
        return QueueStore.idOf(ticket);
    }

    /// Returns how often the job has been taken.
    public int attempts() {
        return QueueStore.attemptsOf(ticket);
    }

    /// Decodes and returns the payload.
    ///
    /// @throws IllegalArgumentException if the codec cannot decode it
    public T payload() {
        return codec.decode(Objects.requireNonNull(payload.asBytes()));
    }

    /// Returns the reason of the last [Job#fail]. It is empty if all leases just ended, or if a full namespace had no
    /// room for it.
    public String lastFailure() {
        return lastFailure;
    }

    /// Makes the job due again, with all its attempts. Returns false if the job is no longer dead.
    public boolean revive() {
        return store.revive(ticket);
    }

    /// Deletes the job. Returns false if the job is no longer dead.
    public boolean discard() {
        return store.discard(ticket);
    }

    @Override
    public String toString() {
        return "job " + id() + ", dead after " + attempts() + " attempts";
    }
}
