package io.murmur.client;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.examples.jobs.Mailer;
import io.murmur.node.OperatedNodes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the job queue against a real node. A lease either outlasts the test, or the test waits for its end.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("JobQueueTest")
final class JobQueueTest {

    private static final Duration LONG = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(1);

    record Task(String name) {}

    private OperatedNodes nodes;
    private MurmurClient db;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        nodes = new OperatedNodes(folder).form(1, """
            murmur.cluster.partitions = 2
            murmur.namespaces.bank { protocol = raft, together = off, commit = three-phase }
            murmur.namespaces.small { protocol = raft, size-max = 64 KiB, when-full = refuse }
            murmur.namespaces.cache { protocol = raft, size-max = 1 MiB, when-full = evict }
            """);
        nodes.awaitFeature("sequenced-once");
        db = MurmurClient.connect(nodes.url(1));
    }

    @AfterAll
    void stop() throws IOException {
        db.close();
        nodes.close();
    }

    private JobQueue<Task> queue(String name) {
        return db.queue(name, Codec.json(Task.class)).withLease(LONG);
    }

    private static Job<Task> take(JobQueue<Task> queue) {
        return Objects.requireNonNull(queue.take(LONG));
    }

    private static List<Task> tasks(int count) {
        return IntStream.range(0, count).mapToObj(i -> new Task("task " + i)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "spread:", "bank:"})
    void deliversJobsInOrderAndKeepsNothingOfThem(String prefix) {
        JobQueue<Task> queue = queue(prefix + "order");
        List<Long> ids = queue.addAll(tasks(12));

        List<Job<Task>> jobs = new ArrayList<>(queue.take(5, Duration.ZERO));
        assertEquals(new JobQueue.Counts(7, 5, 0), queue.counts());
        jobs.addAll(queue.take(100, Duration.ZERO));

        assertNull(queue.take(Duration.ZERO));
        assertEquals(tasks(12), jobs.stream().map(Job::payload).toList());
        assertEquals(ids, jobs.stream().map(Job::id).toList());
        assertTrue(jobs.stream().allMatch(Job::acknowledge));
        assertFalse(jobs.getFirst().acknowledge());
        assertEquals("[last]", db.call("HKEYS", prefix + "{order}:jobs").toString());
        assertFalse(db.exists(prefix + "{order}:schedule"));
        assertEquals(13, queue.add(new Task("later")));
    }

    @Test
    void deliversAJobAgainAfterItsLeaseAndIgnoresTheEarlierWorker() {
        JobQueue<Task> queue = queue("lease");
        long id = queue.add(new Task("slow"));
        Job<Task> first = take(queue.withLease(SHORT));
        Job<Task> second = take(queue);

        assertEquals(List.of(id, 1, id, 2), List.of(first.id(), first.attempt(), second.id(), second.attempt()));
        assertFalse(first.extend(SHORT) || first.fail("late", Duration.ZERO) || first.acknowledge());
        assertEquals(new JobQueue.Counts(0, 1, 0), queue.counts());
        assertTrue(second.acknowledge());
    }

    @Test
    void extendedLeaseKeepsTheJobFromOthers() {
        JobQueue<Task> queue = queue("extend");
        queue.add(new Task("long"));
        Job<Task> job = take(queue.withLease(SHORT));
        await("the job is ready", () -> queue.counts().ready() == 1);

        assertTrue(job.extend(LONG));
        assertNull(queue.take(Duration.ZERO));
        assertTrue(job.acknowledge());
    }

    @Test
    void delayedJobsWaitAndAWaitingWorkerGetsANewOne() {
        JobQueue<Task> queue = queue("delay");
        queue.add(new Task("much later"), LONG);
        CompletableFuture<Job<Task>> worker =
                CompletableFuture.supplyAsync(() -> take(queue), Thread::startVirtualThread);
        queue.add(new Task("soon"), Duration.ofMillis(50));

        assertEquals(new Task("soon"), worker.join().payload());
        assertTrue(worker.join().fail("busy", LONG));
        assertFalse(worker.join().acknowledge());
        assertEquals(new JobQueue.Counts(0, 2, 0), queue.counts());
    }

    @Test
    void jobDiesAfterItsAttemptsAndCanBeRevivedOrDiscarded() {
        JobQueue<Task> queue = queue("dead").withMaxAttempts(2);
        queue.add(new Task("fails"));
        take(queue).fail("first", Duration.ZERO);
        take(queue).fail("second", LONG);
        queue.add(new Task("crashes"));
        take(queue.withLease(SHORT));
        take(queue.withLease(SHORT));
        await("the job is ready", () -> queue.counts().ready() == 1);
        assertNull(queue.take(Duration.ZERO));

        List<DeadJob<Task>> dead = queue.deadJobs(10);
        assertEquals(
                List.of("fails 2 second", "crashes 2 "),
                dead.stream()
                        .map(job -> job.payload().name() + " " + job.attempts() + " " + job.lastFailure())
                        .toList());
        assertTrue(dead.getLast().discard() && dead.getFirst().revive());
        Job<Task> revived = take(queue);
        assertEquals(List.of(1L, 1), List.of(revived.id(), revived.attempt()));
        assertFalse(dead.getFirst().discard() || dead.getLast().revive());
        assertTrue(revived.acknowledge());
        assertEquals("[last]", db.call("HKEYS", "{dead}:jobs").toString());
    }

    @Test
    void payloadOfAnotherTypeCanBeFailed() {
        db.queue("types", Codec.json(Integer.class)).add(7);
        Job<Task> job = take(queue("types").withMaxAttempts(1));

        assertThrows(IllegalArgumentException.class, job::payload);
        assertTrue(job.fail("x".repeat(5_000), Duration.ZERO));
        assertEquals(1_000, queue("types").deadJobs(1).getFirst().lastFailure().length());
    }

    @Test
    void acceptsAFailureWithoutAReason() {
        JobQueue<Task> queue = queue("silent").withMaxAttempts(1);
        queue.add(new Task("fails"));

        assertTrue(take(queue).fail(null, Duration.ZERO));
        assertEquals("", queue.deadJobs(1).getFirst().lastFailure());
    }

    @Test
    void refusesJobsBeyondItsCapacity() {
        JobQueue<Task> queue = queue("capacity").withCapacity(3);
        queue.addAll(tasks(2));

        assertEquals(
                "QUEUEFULL",
                assertThrows(NotExecutedException.class, () -> queue.addAll(tasks(2)))
                        .errorCode());
        assertEquals(3, queue.add(new Task("fits")));
    }

    @Test
    void drainsInANamespaceWhoseHeadroomIsUsedUp() {
        JobQueue<Task> queue = queue("small:queue").withMaxAttempts(2);
        queue.addAll(tasks(300));
        String fill = "#!lua flags=allow-oom\nreturn redis.call('SET', KEYS[1], ARGV[1])";
        int[] fillers = {0};
        await(
                "the namespace is full",
                () -> isRefused(() -> db.call("EVAL", fill, 1, "small:" + fillers[0]++, new byte[60_000])));
        assertTrue(isRefused(() -> queue.add(new Task("one more"))));

        List<Job<Task>> jobs = queue.take(1_000, Duration.ZERO);
        assertTrue(jobs.getFirst().extend(LONG) && jobs.getFirst().fail("no room for this", Duration.ZERO));
        assertTrue(take(queue).fail("nor for this", Duration.ZERO));
        DeadJob<Task> dead = queue.deadJobs(1).getFirst();
        assertEquals("", dead.lastFailure());
        assertTrue(dead.revive() && take(queue).acknowledge());
        assertEquals(299, jobs.stream().filter(Job::acknowledge).count());
        assertEquals(new JobQueue.Counts(0, 0, 0), queue.counts());
    }

    private static boolean isRefused(Runnable write) {
        try {
            write.run();
            return false;
        } catch (NotExecutedException refused) {
            assertEquals("OOM", refused.errorCode());
            return true;
        }
    }

    @Test
    void rejectsUnsuitableNamesAndSettings() {
        for (String name : List.of("", "spread:", "{a}", "paxos:jobs", "active:jobs", "cache:jobs")) {
            assertThrows(IllegalArgumentException.class, () -> queue(name), name);
        }
        JobQueue<Task> queue = queue("settings");
        assertThrows(IllegalArgumentException.class, () -> queue.withLease(Duration.ZERO));
        assertThrows(IllegalArgumentException.class, () -> queue.withMaxAttempts(10_000));
        assertThrows(IllegalArgumentException.class, () -> queue.take(0, Duration.ZERO));
        assertThrows(IllegalArgumentException.class, () -> queue.addAll(tasks(1_001)));
        assertThrows(IllegalArgumentException.class, () -> queue.add(new Task("x".repeat(5 << 20))));
    }

    @Test
    void exampleRunsAsItsPageShows() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);

        assertEquals(0, Mailer.run(List.of(nodes.url(1), "add", "ann@example.com", "bob"), out));
        assertEquals(0, Mailer.run(List.of(nodes.url(1), "work"), out));

        List<String> printed = bytes.toString(StandardCharsets.UTF_8).lines().toList();
        assertEquals(3, printed.size());
        assertTrue(
                Files.readAllLines(Path.of("src/docs/develop/job-queue.md")).containsAll(printed), printed::toString);
    }
}
