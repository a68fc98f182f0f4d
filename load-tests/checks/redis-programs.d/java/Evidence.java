import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// Helpers for all Java programs. load-tests/README.md explains the notes.
final class Evidence {
    static final int PORT = Integer.parseInt(System.getenv("PORT"));
    private static final Path FILE = Path.of(System.getenv("EVIDENCE"));
    private static long lastDoneNanos;

    interface Check {
        void run(String round) throws Exception;
    }

    interface Store {
        List<String> execute(String verb, List<String> words);
    }

    static {
        // Threads of the libraries would keep a failed program alive.
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            System.err.println(failure);
            Runtime.getRuntime().halt(1);
        });
    }

    static void note(String line) {
        try {
            Files.writeString(FILE, line.replace('\n', ' ') + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void noteVersion(String library, Class<?> member) {
        String jar = member.getProtectionDomain().getCodeSource().getLocation().getPath();
        note("version " + library + " " + jar.replaceAll(".*-|\\.jar$", ""));
    }

    static void expect(String what, Object wanted, Object found) {
        if (!Objects.equals(wanted, found)) {
            throw new AssertionError(what + ": " + found + " instead of " + wanted);
        }
    }

    static void await(String what, BooleanSupplier condition) {
        for (int tries = 0; !condition.getAsBoolean(); tries++) {
            if (tries == 600) {
                throw new AssertionError("timed out waiting for " + what);
            }
            pause(100);
        }
    }

    /// Works under a lock for longer than the pause between iterations, so that the lock is held when a node dies.
    static void hold(String lock, int turn) {
        note("enter " + lock);
        pause(turn % 10 == 0 ? 1_000 : 100);
        note("leave " + lock);
        noteDone(turn);
    }

    /// Notes a finished turn, and the time since the previous one.
    static synchronized void noteDone(int turn) {
        note("done " + turn);
        long now = System.nanoTime();
        note("gap " + (lastDoneNanos == 0 ? 0 : now - lastDoneNanos) / 1_000_000);
        lastDoneNanos = now;
    }

    /// Checks the features, runs a loop for each client until the drill stops it, and checks the features again.
    static void run(Check check, List<IntConsumer> clients) throws Exception {
        check.run("before");
        note("ready");
        var turns = new AtomicInteger();
        for (Thread thread : clients.stream()
                .map(each -> Thread.ofPlatform().start(() -> repeat(each, turns)))
                .toList()) {
            thread.join();
        }
        check.run("after");
        note("finished");
        Thread.currentThread().join();
    }

    private static void repeat(IntConsumer client, AtomicInteger turns) {
        while (!Files.exists(Path.of(FILE + ".stop"))) {
            try {
                client.accept(turns.incrementAndGet());
            } catch (RuntimeException e) {
                note("error " + e);
            }
            pause(50);
        }
    }

    /// Executes the requests of the drill, which `load/programs/LibraryClient` describes, and then exits.
    static void serve(String title, Map<String, Consumer<String>> calls, Map<String, Store> stores) throws IOException {
        try (var drill = new Socket("127.0.0.1", Integer.parseInt(System.getenv("DRILL")))) {
            String reply =
                    String.join("\n", title, String.join(" ", calls.keySet()), String.join(" ", stores.keySet()));
            var requests = new Scanner(drill.getInputStream());
            drill.getOutputStream().write((reply + "\n").getBytes(StandardCharsets.UTF_8));
            while (requests.hasNextLine()) {
                reply = execute(List.of(requests.nextLine().split(" ")), calls, stores);
                drill.getOutputStream().write((reply + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        System.exit(0);
    }

    private static String execute(List<String> words, Map<String, Consumer<String>> calls, Map<String, Store> stores) {
        try {
            if (words.getFirst().equals("call")) {
                calls.get(words.get(1)).accept(words.get(2));
                return "ok";
            }
            return "ok "
                    + String.join(
                            " ", stores.get(words.getFirst()).execute(words.get(1), words.subList(2, words.size())));
        } catch (RuntimeException | AssertionError e) {
            return ("error " + e + (e.getCause() == null ? "" : ": " + e.getCause())).replace('\n', ' ');
        }
    }

    static void pause(int millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
