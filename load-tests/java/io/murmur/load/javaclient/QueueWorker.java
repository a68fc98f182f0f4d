package io.murmur.load.javaclient;

import io.murmur.client.Codec;
import io.murmur.client.Job;
import io.murmur.client.JobQueue;
import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A worker process of [ClientQueue]. Its work is to print a line for each job, before it acknowledges the job.
public final class QueueWorker {

    private static final int THREADS = 48;
    private static final int JOBS_PER_TAKE = 10;
    private static final int WORK_MILLIS = 2;

    private QueueWorker() {}

    static JobQueue<Integer> queueOf(MurmurClient db) {
        return db.queue("drill", Codec.json(Integer.class))
                .withLease(Duration.ofSeconds(5))
                .withMaxAttempts(100);
    }

    /// Starts a worker that appends its lines to a file.
    static Process start(String url, Path lines) throws IOException {
        return new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        QueueWorker.class.getName(),
                        url))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(lines.toFile()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /// Works until the process is killed, or its parent ends.
    public static void main(String[] arguments) throws IOException {
        JobQueue<Integer> queue = queueOf(MurmurClient.connect(arguments[0]));
        var _ = Threads.start(THREADS, _ -> work(queue));
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    private static void work(JobQueue<Integer> queue) {
        while (true) {
            try {
                queue.take(JOBS_PER_TAKE, Duration.ofSeconds(10)).forEach(QueueWorker::finish);
            } catch (MurmurException failed) {
                System.err.println("worker: " + failed.getMessage());
            }
        }
    }

    private static void finish(Job<Integer> job) {
        Pause.millis(WORK_MILLIS);
        // One system call writes the whole line, so a kill cannot cut it.
        String line = job.payload() + " " + job.id() + " " + job.attempt() + "\n";
        System.out.writeBytes(line.getBytes(StandardCharsets.UTF_8));
        job.acknowledge();
    }
}
