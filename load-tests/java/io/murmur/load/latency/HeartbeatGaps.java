package io.murmur.load.latency;

import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the longest time between two heartbeats of one node at another, in logs with the level `debug`.
final class HeartbeatGaps {

    private static final Pattern LINE =
            Pattern.compile("(\\d\\d:\\d\\d:\\d\\d\\.\\d{3}).* Received a heartbeat from (\\S+)");

    private final MurmurFleet fleet;

    /// The number of lines that each log had at the start.
    private final List<Integer> starts = new ArrayList<>();

    /// Starts a period.
    HeartbeatGaps(MurmurFleet fleet) throws IOException {
        this.fleet = fleet;
        for (int node = 0; node < fleet.size(); node++) {
            starts.add(Files.readAllLines(fleet.logFile(node)).size());
        }
    }

    /// Returns the longest gap that has ended since the start.
    long longestMillis() throws IOException {
        long longest = 0;
        for (int node = 0; node < fleet.size(); node++) {
            long own = longestIn(Files.readAllLines(fleet.logFile(node)), starts.get(node));
            if (own == 0) {
                throw new IOException(fleet.logFile(node) + " has no new heartbeats");
            }
            longest = Math.max(longest, own);
        }
        return longest;
    }

    private static long longestIn(List<String> lines, int start) {
        Map<String, LocalTime> previous = new TreeMap<>();
        long longest = 0;
        for (int index = 0; index < lines.size(); index++) {
            Matcher line = LINE.matcher(lines.get(index));
            if (line.find()) {
                LocalTime time = LocalTime.parse(line.group(1));
                LocalTime earlier = previous.put(line.group(2), time);
                long millis = earlier == null || index < start
                        ? 0
                        : Duration.between(earlier, time).toMillis();
                // The difference is negative at midnight.
                longest = Math.max(
                        longest, Math.floorMod(millis, Duration.ofDays(1).toMillis()));
            }
        }
        return longest;
    }
}
