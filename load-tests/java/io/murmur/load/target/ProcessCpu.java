package io.murmur.load.target;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Reads CPU time from Linux's `/proc`. All times are in microseconds, and include user and system time.
///
/// The kernel reports ticks of 10 ms, which is accurate enough for rounds that last seconds. Source: proc(5).
public final class ProcessCpu {

    private static final long MICROS_PER_TICK = 10_000;
    private static final int USER_FIELD = 11;
    private static final int SYSTEM_FIELD = 12;
    private static final int IDLE_FIELD = 4;
    private static final int WAIT_FIELD = 5;
    private static final int STEAL_FIELD = 8;

    /// A thread of a process.
    public record Task(long id, String name) {}

    private ProcessCpu() {}

    /// Returns the total time of these processes, including threads that have ended.
    public static long ofProcesses(List<Long> pids) throws IOException {
        long micros = 0;
        for (long pid : pids) {
            micros += micros(Files.readString(Path.of("/proc/" + pid + "/stat")));
        }
        return micros;
    }

    public static long ofThisProcess() throws IOException {
        return ofProcesses(List.of(ProcessHandle.current().pid()));
    }

    /// Returns the total time of all processes on all cores.
    public static long ofMachine() throws IOException {
        String[] fields = Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1);
        long ticks = 0;
        for (int index = 1; index <= STEAL_FIELD; index++) {
            ticks += index == IDLE_FIELD || index == WAIT_FIELD ? 0 : Long.parseLong(fields[index]);
        }
        return ticks * MICROS_PER_TICK;
    }

    /// Returns the time of each thread of a process, by name. Threads with the same name are added up.
    public static Map<String, Long> ofThreads(long pid) throws IOException {
        Map<String, Long> micros = new TreeMap<>();
        ofTasks(pid).forEach((task, used) -> micros.merge(task.name(), used, Long::sum));
        return micros;
    }

    /// Returns the time of each thread of a process.
    public static Map<Task, Long> ofTasks(long pid) throws IOException {
        Map<Task, Long> micros = new HashMap<>();
        try (DirectoryStream<Path> tasks = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path task : tasks) {
                addThread(task, micros);
            }
        }
        return micros;
    }

    private static void addThread(Path task, Map<Task, Long> micros) throws IOException {
        try {
            String stat = Files.readString(task.resolve("stat"));
            String name = stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
            micros.put(new Task(Long.parseLong(task.getFileName().toString()), name), micros(stat));
        } catch (IOException e) {
            // A thread may end before its file is opened, or while it is read.
            if (Files.exists(task)) {
                throw e;
            }
        }
    }

    /// Parses the CPU time from a `stat` line. The name of a process may contain spaces and parentheses, so fields
    /// are counted from the last parenthesis.
    static long micros(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[USER_FIELD]) + Long.parseLong(fields[SYSTEM_FIELD])) * MICROS_PER_TICK;
    }
}
