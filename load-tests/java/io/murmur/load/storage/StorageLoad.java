package io.murmur.load.storage;

import io.murmur.load.drill.Folders;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The command `load-tests/run resources storage-engine`. It fills a data directory, overwrites the keys, kills the
/// process during writes, reopens the directory, and reports times and sizes.
///
/// It exits with 0 if the results are within the limits, with 1 if they are not, and with 2 if the options are
/// invalid.
@Command(
        name = "load-tests/run resources storage-engine",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Fills one data directory, kills the process during writes, and measures memory, disk"
                + " use and the time to reopen the directory.")
public final class StorageLoad implements Callable<Integer> {

    @Option(names = "--keys", description = "Keys (default: ${DEFAULT-VALUE}).")
    private int keys = 1_000_000;

    @Option(names = "--value-bytes", description = "Size of each value in bytes (default: ${DEFAULT-VALUE}).")
    private int valueBytes = 1024;

    @Option(names = "--overwrites", description = "How often every key is overwritten (default: ${DEFAULT-VALUE}).")
    private int overwrites = 10;

    @Option(
            names = "--tail",
            description = "MiB of further values after which the process is killed (default: ${DEFAULT-VALUE}).")
    private long tailMib = 100;

    @Option(names = "--heap", description = "Heap size of the process (default: ${DEFAULT-VALUE}).")
    private String heap = "256m";

    @Option(names = "--rss", description = "Limit for resident memory, in MiB (default: ${DEFAULT-VALUE}).")
    private long rssMibMax = 512;

    @Option(
            names = "--disk",
            description = "Limit for disk use, as a multiple of the live data (default: ${DEFAULT-VALUE}).")
    private double diskTimesMax = 3;

    @Option(
            names = "--open",
            description = "Time limit in seconds for reopening the directory (default: ${DEFAULT-VALUE}).")
    private double openSecondsMax = 20;

    @Option(names = "--data", description = "Directory for the data (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("target/volume-data");

    private final List<String> broken = new ArrayList<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new StorageLoad()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Folders.renew(data);
        fill();
        long acknowledged = writeUntilKilled();
        openAgain(acknowledged);
        broken.forEach(System.out::println);
        return broken.isEmpty() ? 0 : 1;
    }

    private Child child(String what, long number) throws IOException {
        return new Child(heap, Filler.class, dataDirectory(), "" + keys, "" + valueBytes, what, "" + number);
    }

    private Path dataDirectory() {
        return data.resolve("volume");
    }

    private void fill() throws IOException, InterruptedException {
        long highest = 0;
        try (Child child = child("fill", overwrites + 1)) {
            BufferedReader lines = child.lines();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                System.out.println(line);
                highest = Math.max(highest, Usage.memoryMib(child.pid(), "VmHWM"));
            }
            judge(child.exitCode() == 0, "the process ended with an error");
        }
        double liveMib = (double) keys * valueBytes / (1 << 20);
        double times = Usage.diskMib(dataDirectory()) / liveMib;
        System.out.printf(
                Locale.ROOT,
                "after %d overwrites: live data %.0f MiB, disk %d MiB, %.2f times as much%n",
                overwrites,
                liveMib,
                Usage.diskMib(dataDirectory()),
                times);
        judge(highest <= rssMibMax, "resident memory rose to " + highest + " MiB; at most " + rssMibMax + " promised");
        judge(times <= diskTimesMax, "the disk holds more than " + diskTimesMax + " times the live data");
    }

    /// Continues writing, and kills the writing process.
    ///
    /// @return the number of writes that were acknowledged before the kill
    private long writeUntilKilled() throws IOException, InterruptedException {
        long acknowledged = (long) (overwrites + 1) * keys;
        long first = acknowledged;
        try (Child child = child("go-on", acknowledged)) {
            BufferedReader lines = child.lines();
            lines.readLine();
            long writtenMib = 0;
            while (writtenMib < tailMib) {
                String line = lines.readLine();
                if (line == null) {
                    throw new IOException("the process ended before it was killed");
                }
                acknowledged = numberIn(line);
                writtenMib = ((acknowledged - first) * valueBytes) >> 20;
            }
            child.kill();
            // Read the output that the process wrote before it was killed.
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                acknowledged = numberIn(line);
            }
        }
        System.out.println("killed with " + Usage.logMib(dataDirectory()) + " MiB of log, after "
                + (acknowledged - first) + " more writes");
        return acknowledged;
    }

    private static long numberIn(String line) {
        return Long.parseLong(line.substring(Filler.ACKNOWLEDGED.length() + 1));
    }

    private void openAgain(long acknowledged) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (Child child = child("check", acknowledged)) {
            BufferedReader lines = child.lines();
            String ready = lines.readLine();
            double seconds = (System.nanoTime() - start) / 1e9;
            System.out.printf(Locale.ROOT, "open again after %.1f s, start of the JVM included; %s%n", seconds, ready);
            judge(seconds <= openSecondsMax, "it took more than " + openSecondsMax + " s to open");
            String checked = lines.readLine();
            System.out.println(checked);
            judge(checked != null && checked.contains(" 0 wrong"), "acknowledged writes are missing");
            judge(Usage.memoryMib(child.pid(), "VmHWM") <= rssMibMax, "resident memory rose too high after the start");
        }
    }

    private void judge(boolean kept, String message) {
        if (!kept) {
            broken.add("NOT KEPT: " + message);
        }
    }
}
