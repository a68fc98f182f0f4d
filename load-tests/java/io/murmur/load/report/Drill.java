package io.murmur.load.report;

import static io.murmur.load.drill.Findings.INCOMPLETE;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// A load test that passes or fails on its own. It is started through `load-tests/run`, as a user would start it.
///
/// @param minutesMax the time after which the command is stopped
record Drill(String name, List<String> options, int minutesMax) {

    private static final int STOP_SECONDS = 30;
    private static final int EXIT_AFTER_LIMIT = -1;

    /// @param text the report that the command printed
    record Ended(String command, int exit, String verdict, String text) {}

    /// @param launcher the script `load-tests/run`
    /// @param log the file that receives the command's report
    Ended run(Path launcher, Path log) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(launcher.toString(), name));
        words.addAll(options);
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(log.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("LOAD_CLASS_PATH", System.getProperty("java.class.path"));
        long beganNanos = System.nanoTime();
        Process process = builder.start();
        boolean hasEnded = process.waitFor(minutesMax, TimeUnit.MINUTES);
        if (!hasEnded) {
            stop(process);
        }
        double minutes = (System.nanoTime() - beganNanos) / 60e9;
        int exit = hasEnded ? process.exitValue() : EXIT_AFTER_LIMIT;
        String command = String.join(" ", words);
        return new Ended(command, exit, verdict(exit, minutes), Files.readString(log));
    }

    /// Stops the command, and gives it time to stop the processes that it started.
    private static void stop(Process process) throws InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }

    private String verdict(int exit, double minutes) {
        String words = switch (exit) {
            case 0 -> "all guarantees held";
            case INCOMPLETE -> "incomplete";
            case EXIT_AFTER_LIMIT -> "ended after the limit of " + minutesMax + " minutes";
            default -> "failed, exit code " + exit;
        };
        return String.format(Locale.ROOT, "%s, %.1f minutes", words, minutes);
    }
}
