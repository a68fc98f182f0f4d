package io.murmur.server.redis.statistics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;

/// Counts error replies by their code, such as `WRONGTYPE`. Thread-safe.
///
/// A script can return any error code. This class therefore limits the number of distinct codes, and ignores codes
/// that would break the format of `INFO`. Errors with such codes are counted as `OTHER`.
public final class ErrorStatistics {

    private static final int CODES_MAX = 128;
    private static final Pattern VALID_CODE = Pattern.compile("[A-Za-z0-9_-]{1,32}");
    private static final String OTHER = "OTHER";

    private final Map<String, LongAdder> byCode = new ConcurrentHashMap<>();

    public void count(String code) {
        LongAdder counter = byCode.get(code);
        if (counter == null) {
            boolean hasOwnCounter =
                    byCode.size() < CODES_MAX && VALID_CODE.matcher(code).matches();
            counter = byCode.computeIfAbsent(hasOwnCounter ? code : OTHER, _ -> new LongAdder());
        }
        counter.increment();
    }

    /// Returns the lines of `INFO errorstats`.
    public String lines() {
        StringBuilder lines = new StringBuilder();
        new TreeMap<>(byCode).forEach((code, count) -> lines.append("errorstat_" + code + ":count=" + count + "\r\n"));
        return lines.toString();
    }
}
