package io.murmur.client;

import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One attempt at a job, which a worker has [taken][JobQueue#take(Duration)]. Immutable and thread-safe.
///
/// The methods that change the job return false if this attempt is over: the job was acknowledged or has failed, or its
/// lease has ended and a later `take` has reached it. They then change nothing. So it is safe to call them again after
/// an [OutcomeUnknownException].
///
/// @param <T> the type of the payload
public final class Job<T> {
    private static final int REASON_LENGTH_MAX = 1_000;

    private final QueueStore store;
    private final Codec<T> codec;
    private final int maxAttempts;
    private final String ticket;
    private final Reply payload;

    Job(QueueStore store, Codec<T> codec, int maxAttempts, List<Reply> fields) {
        this.store = store;
        this.codec = codec;
        this.maxAttempts = maxAttempts;
        this.ticket = fields.get(0).toString();
        this.payload = fields.get(1);
    }

    /// Returns the id that the job got when it was added. It is the same in each attempt, so it can identify work that
    /// must not be repeated.
    public long id() {
        return QueueStore.idOf(ticket);
    }

    /// Returns how often the job has been taken, including this time.
    public int attempt() {
        return QueueStore.attemptsOf(ticket);
    }

    /// Decodes and returns the payload.
    ///
    /// @throws IllegalArgumentException if the codec cannot decode it. The job can then still be [failed][#fail]
    public T payload() {
        return codec.decode(Objects.requireNonNull(payload.asBytes()));
    }

    /// Removes the job from the queue, because its work is done.
    public boolean acknowledge() {
        return store.acknowledge(ticket);
    }

    /// Makes the lease end after this time from now.
    public boolean extend(Duration lease) {
        return store.extend(ticket, JobQueue.millisOf("a lease", lease, 1));
    }

    /// Ends this attempt. The job is due again after the delay, or becomes a [DeadJob] if this was its last attempt.
    ///
    /// @param reason a text for [DeadJob#lastFailure], of which 1,000 characters are kept. Null counts as empty
    public boolean fail(@Nullable String reason, Duration delay) {
        String kept = reason == null ? "" : reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX));
        return store.fail(ticket, maxAttempts, JobQueue.millisOf("a delay", delay, 0), kept);
    }

    @Override
    public String toString() {
        return "job " + id() + ", attempt " + attempt();
    }
}
