package io.murmur.examples.foldersync;

import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Synchronises a folder once a second, until the process is stopped. It is safe to stop it at any time.
public final class FolderSync {
    private static final String USAGE = """
        Usage: FolderSync URL PREFIX FOLDER [--once]
          URL     the cluster, such as murmur://127.0.0.1:7301
          PREFIX  a namespace and a name, the same on all machines, such as play-passive:notes
          FOLDER  an existing directory
          --once  run one round, and exit with 1 if a file was skipped\
        """;

    private final Synchronizer synchronizer;
    private final PrintStream out;
    private List<String> reported = List.of();

    private FolderSync(Synchronizer synchronizer, PrintStream out) {
        this.synchronizer = synchronizer;
        this.out = out;
    }

    public static void main(String[] args) throws InterruptedException {
        System.exit(run(List.of(args), System.out));
    }

    /// Runs the program, and returns its exit code.
    static int run(List<String> args, PrintStream out) throws InterruptedException {
        boolean once = args.size() == 4 && args.get(3).equals("--once");
        if ((args.size() != 3 && !once)
                || !args.get(1).matches("[^:]+:.+")
                || args.get(2).isEmpty()) {
            out.println(USAGE);
            return 2;
        }
        try (MurmurClient db = MurmurClient.connect(args.get(0));
                Folder folder = new Folder(Path.of(args.get(2)))) {
            FolderSync program = new FolderSync(new Synchronizer(db, args.get(1), folder), out);
            if (once) {
                return program.round(true) ? 0 : 1;
            }
            program.repeat();
            return 0;
        } catch (IOException | MurmurException | IllegalArgumentException e) {
            out.println("Cannot start: " + Synchronizer.reason(e));
            return 1;
        }
    }

    /// Runs one round, and returns whether it had no problems. A problem that persists over several rounds is
    /// printed only once.
    private boolean round(boolean isOnly) {
        Synchronizer.Report report = synchronizer.round();
        if (isOnly || report.sent() + report.received() > 0) {
            out.println("Chunks sent: " + report.sent() + ", received: " + report.received());
        }
        if (!report.problems().equals(reported)) {
            reported = report.problems();
            reported.forEach(out::println);
        }
        return reported.isEmpty();
    }

    private void repeat() throws InterruptedException {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try {
            timer.scheduleWithFixedDelay(() -> round(false), 0, 1, TimeUnit.SECONDS)
                    .get();
        } catch (ExecutionException bug) {
            throw new IllegalStateException(bug);
        } finally {
            timer.shutdownNow();
        }
    }
}
