package io.murmur.load.upgrade;

import io.murmur.load.drill.Region;
import io.murmur.load.target.Pause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A client of one region. It uses all nodes in turn, and sets keys, deletes or renames some of them, and counts in a
/// hash that the other region counts in too. Only [#close] may be called while it runs.
final class RegionWriter implements AutoCloseable {

    private static final long PAUSE_MILLIS = 40;
    private static final String ABSENT = "null";

    private final Region region;
    private final String stage;
    private final CompletableFuture<Void> running;

    /// The value of each key whose last write was acknowledged.
    private final Map<String, String> expected = new LinkedHashMap<>();

    private int counted;
    private int unknownCounts;
    private long longestGapMillis;
    private volatile boolean isClosed;

    /// Starts to write.
    ///
    /// @param stage a part of the key names that no other stage uses
    RegionWriter(Region region, String stage) {
        this.region = region;
        this.stage = stage;
        this.running = CompletableFuture.runAsync(this::run, Thread::startVirtualThread);
    }

    private void run() {
        long acknowledgedNanos = System.nanoTime();
        for (int turn = 0; !isClosed; turn++) {
            int node = region.nodes().get(turn % region.nodes().size());
            String key = (turn % 2 == 0 ? "" : "passive:") + stage + ":" + region.name() + ":" + turn;
            boolean isSet = region.admin().ask(node, "SET", key, "v" + turn).equals("OK");
            if (isSet && turn % 5 > 2) {
                expected.put(key, "v" + turn);
            } else if (isSet && turn % 5 == 2) {
                rename(node, key, "v" + turn);
            } else if (isSet && region.admin().ask(node, "DEL", key).equals("1")) {
                expected.put(key, ABSENT);
            }
            boolean isCounted =
                    region.admin().ask(node, "HINCRBY", stage, "count", "1").matches("[0-9]+");
            counted += isCounted ? 1 : 0;
            unknownCounts += isCounted ? 0 : 1;
            longestGapMillis =
                    Math.max(longestGapMillis, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - acknowledgedNanos));
            acknowledgedNanos = isSet ? System.nanoTime() : acknowledgedNanos;
            Pause.millis(PAUSE_MILLIS);
        }
    }

    private void rename(int node, String key, String value) {
        if (region.admin().ask(node, "RENAME", key, key + ":renamed").equals("OK")) {
            expected.put(key, ABSENT);
            expected.put(key + ":renamed", value);
        }
    }

    long longestGapMillis() {
        return longestGapMillis;
    }

    String summary() {
        long deleted = expected.values().stream().filter(ABSENT::equals).count();
        return region.name() + " set " + expected.size() + " keys, deleted " + deleted + " of them, counted " + counted
                + " times, and waited at most " + longestGapMillis + " ms";
    }

    /// Returns one message for each wrong value in a region.
    ///
    /// @param other the client that ran in the other region at the same time
    List<String> faults(Region reader, RegionWriter other) {
        List<String> faults = new ArrayList<>();
        if (!expected.containsValue(ABSENT)) {
            faults.add(stage + ": " + region.name() + " has acknowledged no delete, so nothing was tested");
        }
        expected.forEach((key, value) -> {
            String read = reader.ask("GET", key);
            if (!read.equals(value)) {
                faults.add(reader.name() + " reads " + key + " as " + read + " instead of " + value);
            }
        });
        String count = reader.ask("HGET", stage, "count");
        int least = counted + other.counted;
        int most = least + unknownCounts + other.unknownCounts;
        if (!count.matches("[0-9]+") || Integer.parseInt(count) < least || Integer.parseInt(count) > most) {
            faults.add(reader.name() + " reads the count of " + stage + " as " + count + " instead of " + least + " to "
                    + most);
        }
        return faults;
    }

    /// Stops writing, and waits for the last reply.
    @Override
    public void close() {
        isClosed = true;
        running.join();
    }
}
