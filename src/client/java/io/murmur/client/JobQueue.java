package io.murmur.client;

import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// A queue that loses no job when a worker or a node dies. Immutable and thread-safe.
///
/// ```java
/// JobQueue<Email> emails = db.queue("emails", Codec.json(Email.class));
/// emails.add(new Email("ann@example.com"));
///
/// Job<Email> job = emails.take(Duration.ofSeconds(5));
/// if (job != null) {
///     send(job.payload());
///     job.acknowledge();
/// }
/// ```
///
/// A job stays in the queue until a worker acknowledges it. A worker has the job for the time of a *lease*. If the
/// lease ends first, another worker gets the job, so a job can run more than once. After too many attempts the job
/// becomes a [DeadJob].
///
/// The settings belong to this object and are not stored. Give all programs that use a queue the same ones.
///
/// @param <T> the type of the payloads
public final class JobQueue<T> {
    private static final Duration DEFAULT_LEASE = Duration.ofSeconds(30);
    private static final int DEFAULT_ATTEMPTS = 10;
    private static final long DEFAULT_CAPACITY = 1_000_000;
    private static final int JOBS_PER_CALL_MAX = 1_000;
    private static final int BYTES_PER_CALL_MAX = 4 << 20;
    private static final Duration TIME_MAX = Duration.ofDays(3_650);

    /// The numbers of jobs in a queue at one moment.
    ///
    /// @param ready the jobs that are due, including those whose lease has ended
    /// @param pending the jobs that a worker has, or that wait for their delay
    /// @param dead the jobs that have used up their attempts
    public record Counts(long ready, long pending, long dead) {}

    private final QueueStore store;
    private final Codec<T> codec;
    private final long leaseMillis;
    private final int maxAttempts;
    private final long capacity;

    private JobQueue(QueueStore store, Codec<T> codec, long leaseMillis, int maxAttempts, long capacity) {
        this.store = store;
        this.codec = codec;
        this.leaseMillis = leaseMillis;
        this.maxAttempts = maxAttempts;
        this.capacity = capacity;
    }

    static <T> JobQueue<T> open(Caller caller, String name, Codec<T> codec) {
        return new JobQueue<>(
                new QueueStore(caller, name),
                Objects.requireNonNull(codec, "codec"),
                DEFAULT_LEASE.toMillis(),
                DEFAULT_ATTEMPTS,
                DEFAULT_CAPACITY);
    }

    /// Returns the same queue with another lease for the jobs that it takes. The default is 30 seconds. A lease should
    /// outlast the work and a failover.
    public JobQueue<T> withLease(Duration lease) {
        return new JobQueue<>(store, codec, millisOf("a lease", lease, 1), maxAttempts, capacity);
    }

    /// Returns the same queue with another limit for how often a job is taken, from 1 to 9,999. The default is 10.
    public JobQueue<T> withMaxAttempts(int attempts) {
        requireRange("the number of attempts", attempts, QueueStore.ATTEMPTS_MAX);
        return new JobQueue<>(store, codec, leaseMillis, attempts, capacity);
    }

    /// Returns the same queue with another limit for the number of its jobs, including dead ones. The default is one
    /// million.
    public JobQueue<T> withCapacity(long jobs) {
        requireRange("the capacity", jobs, Long.MAX_VALUE);
        return new JobQueue<>(store, codec, leaseMillis, maxAttempts, jobs);
    }

    /// Adds a job, and returns its id.
    ///
    /// @throws NotExecutedException with the code `QUEUEFULL` at the queue's capacity, or `OOM` in a full namespace
    /// @throws OutcomeUnknownException if the job may have been added. Its `retry()` adds the job only once, and
    ///     returns the id, or the null reply if the queue was full
    public long add(T payload) {
        return add(payload, Duration.ZERO);
    }

    /// Adds a job that is due after a delay, and returns its id.
    public long add(T payload, Duration delay) {
        return addEncoded(Collections.singletonList(codec.encode(payload)), millisOf("a delay", delay, 0));
    }

    /// Adds all jobs or none, and returns their ids. It takes up to 1,000 jobs with 4 MiB in total.
    public List<Long> addAll(List<T> payloads) {
        if (payloads.isEmpty()) {
            return List.of();
        }
        requireRange("the number of jobs", payloads.size(), JOBS_PER_CALL_MAX);
        long first = addEncoded(payloads.stream().map(codec::encode).toList(), 0);
        return LongStream.range(first, first + payloads.size()).boxed().toList();
    }

    private long addEncoded(List<byte[]> payloads, long delayMillis) {
        long bytes = payloads.stream().mapToLong(payload -> payload.length).sum();
        if (bytes > BYTES_PER_CALL_MAX) {
            throw new IllegalArgumentException("one call can add 4 MiB of payloads, not " + bytes + " bytes");
        }
        Reply firstId = store.add(payloads, capacity, delayMillis);
        if (firstId.isNull()) {
            throw new NotExecutedException(
                    "adding to the queue", "it would exceed its capacity of " + capacity + " jobs", "QUEUEFULL");
        }
        return firstId.asLong();
    }

    /// Takes the job that has been due for the longest time. Returns null if no job becomes due within `wait`.
    public @Nullable Job<T> take(Duration wait) {
        List<Job<T>> jobs = take(1, wait);
        return jobs.isEmpty() ? null : jobs.get(0);
    }

    /// Takes up to `count` jobs, at most 1,000, and fewer if their payloads exceed 1 MiB. All their leases start now.
    /// Returns an empty list if no job becomes due within `wait`.
    ///
    /// If this method throws, it may have taken jobs. They are delivered again when their leases end.
    public List<Job<T>> take(int count, Duration wait) {
        requireRange("the number of jobs", count, JOBS_PER_CALL_MAX);
        long deadlineNanos =
                System.nanoTime() + Math.min(TimeUnit.NANOSECONDS.convert(wait), BlockingTime.FOREVER_NANOS);
        List<Reply> taken = store.take(count, maxAttempts, leaseMillis);
        for (int round = 0; taken.isEmpty() && Caller.backOff(round, deadlineNanos); round++) {
            // An idle worker only reads, because each attempt to take a job is a write to the log.
            taken = store.counts().ready() == 0 ? taken : store.take(count, maxAttempts, leaseMillis);
        }
        return taken.stream()
                .map(job -> new Job<>(store, codec, maxAttempts, job.asList()))
                .toList();
    }

    /// Counts the jobs.
    public Counts counts() {
        return store.counts();
    }

    /// Returns up to `count` dead jobs, beginning with the one that has died first. It returns at most 1,000, and
    /// fewer if their payloads exceed 1 MiB.
    public List<DeadJob<T>> deadJobs(int count) {
        requireRange("the number of jobs", count, JOBS_PER_CALL_MAX);
        return store.deadJobs(count).stream()
                .map(job -> new DeadJob<>(store, codec, job.asList()))
                .toList();
    }

    private static void requireRange(String subject, long number, long max) {
        if (number < 1 || number > max) {
            throw new IllegalArgumentException(subject + " must be between 1 and " + max + ", not " + number);
        }
    }

    static long millisOf(String subject, Duration time, long minMillis) {
        if (time.compareTo(Duration.ofMillis(minMillis)) < 0 || time.compareTo(TIME_MAX) > 0) {
            throw new IllegalArgumentException(
                    subject + " must be between " + minMillis + " ms and ten years, not " + time);
        }
        return time.toMillis();
    }
}
