package io.murmur.examples.jobs;

import io.murmur.client.Codec;
import io.murmur.client.DeadJob;
import io.murmur.client.Job;
import io.murmur.client.JobQueue;
import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/// Queues emails, or works on the queue until it is empty. It only prints the emails. It is safe to run several
/// workers, and to kill one at any time.
public final class Mailer {
    private static final String USAGE = """
        Usage: Mailer URL add ADDRESS...
               Mailer URL work\
        """;

    /// The payload of a job.
    public record Email(String to) {}

    private final JobQueue<Email> emails;
    private final PrintStream out;

    private Mailer(MurmurClient db, PrintStream out) {
        this.emails = db.queue("emails", Codec.json(Email.class)).withMaxAttempts(3);
        this.out = out;
    }

    public static void main(String[] args) {
        System.exit(run(List.of(args), System.out));
    }

    /// Runs the program, and returns its exit code.
    public static int run(List<String> args, PrintStream out) {
        boolean adds = args.size() > 2 && args.get(1).equals("add");
        if (!adds && !(args.size() == 2 && args.get(1).equals("work"))) {
            out.println(USAGE);
            return 2;
        }
        try (MurmurClient db = MurmurClient.connect(args.get(0))) {
            Mailer mailer = new Mailer(db, out);
            if (adds) {
                mailer.add(args.subList(2, args.size()));
            } else {
                mailer.work();
            }
            return 0;
        } catch (MurmurException | IllegalArgumentException e) {
            out.println(e.getMessage());
            return 1;
        }
    }

    private void add(List<String> addresses) {
        out.println("Added " + emails.addAll(addresses.stream().map(Email::new).toList()));
    }

    private void work() {
        for (JobQueue.Counts left = emails.counts(); left.ready() + left.pending() > 0; left = emails.counts()) {
            workOnNextJob();
        }
        for (DeadJob<Email> dead : emails.deadJobs(100)) {
            out.println("Gave up on job " + dead.id() + ": " + dead.lastFailure());
            dead.discard();
        }
    }

    private void workOnNextJob() {
        Job<Email> job = emails.take(Duration.ofSeconds(1));
        if (job == null) {
            return;
        }
        try {
            send(job.payload());
            job.acknowledge();
        } catch (IllegalArgumentException e) {
            job.fail(e.toString(), Duration.ofMillis(100L * job.attempt()));
        }
    }

    private void send(Email email) {
        if (!email.to().contains("@")) {
            throw new IllegalArgumentException(email.to() + " is no address");
        }
        out.println("Sent to " + email.to());
    }
}
