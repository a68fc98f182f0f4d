package io.murmur.load.operator;

import io.murmur.load.target.Caller;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// Sample hashes with known fields, expiry times and fences, leaderless lists, and replies of `KV.ONCE`. They are used
/// to check a restore.
///
/// @param run a number that distinguishes these keys from those of earlier steps
/// @param version a number that is part of every value, expiry time and token
record Samples(List<Kind> kinds, int run, int version) {

    /// With this setting, a restore needs several commands for the large hashes.
    static final String SMALL_VALUES = "murmur.redis.value-bytes-max = 1 MiB\n";

    private static final int KEYS = 60;
    private static final int LARGE_KEYS = 2;
    private static final int LARGE_FIELDS = 12;
    private static final int LARGE_FIELD_BYTES = 100_000;
    private static final long FAR_MILLIS = 4_000_000_000_000L;

    String key(Kind kind, int number) {
        return kind.key("sample-" + run + "-" + number);
    }

    /// Returns a random key, which is large or small with equal probability.
    String anyKey(Kind kind, RandomGenerator random) {
        return key(kind, random.nextInt(2 * LARGE_KEYS));
    }

    private static int fields(int number) {
        return number < LARGE_KEYS ? LARGE_FIELDS : 2;
    }

    private String value(int number, int field) {
        return version + "-" + field + "x".repeat(number < LARGE_KEYS ? LARGE_FIELD_BYTES : number);
    }

    /// Returns the expiry time of a key. Every fifth key has none.
    private String expiry(int number) {
        return Long.toString(number % 5 == 0 ? -1 : FAR_MILLIS + 10L * number + version);
    }

    private String fieldExpiry(int number) {
        return Long.toString(FAR_MILLIS - 10L * number - version);
    }

    private long token(int number) {
        return 10L * (number + 1) + version;
    }

    /// Writes the samples, replacing an earlier version. This is safe to retry.
    void write(Caller caller) throws IOException {
        for (Kind kind : kinds) {
            for (int number = 0; number < KEYS; number++) {
                write(caller, kind, number);
            }
            if (kind.hasLog()) {
                // This key has only a fence.
                caller.call("KV.FENCE", Long.toString(token(KEYS)), "EXISTS", key(kind, KEYS));
                incrementOnce(caller, kind);
            } else {
                // The trim removes the elements of earlier versions and attempts.
                caller.call("LPUSH", key(kind, KEYS), "b", value(0, 0), "a");
                caller.call("LTRIM", key(kind, KEYS), "0", "2");
            }
        }
    }

    /// Returns whether the increment has been applied once, however often it was sent.
    private boolean incrementOnce(Caller caller, Kind kind) throws IOException {
        String counter = key(kind, KEYS + version);
        return "1".equals(caller.call("KV.ONCE", counter, "INCR", counter));
    }

    private void write(Caller caller, Kind kind, int number) throws IOException {
        String key = key(kind, number);
        for (int field = 0; field < fields(number); field++) {
            // In `passive`, a separate HPEXPIREAT could reach a replica that does not have the field yet.
            if (field == 1 && !kind.hasLog()) {
                caller.call("HSETEX", key, "PXAT", fieldExpiry(number), "FIELDS", "1", "f1", value(number, field));
            } else {
                caller.call("HSET", key, "f" + field, value(number, field));
            }
        }
        if (!expiry(number).equals("-1")) {
            caller.call("PEXPIREAT", key, expiry(number));
        }
        if (kind.hasLog()) {
            caller.call(
                    "KV.FENCE",
                    Long.toString(token(number)),
                    "HPEXPIREAT",
                    key,
                    fieldExpiry(number),
                    "FIELDS",
                    "1",
                    "f1");
        }
    }

    void delete(Caller caller) throws IOException {
        for (Kind kind : kinds) {
            for (int number = 0; number <= KEYS + version; number++) {
                caller.call("DEL", key(kind, number));
                if (kind.hasLog()) {
                    caller.call("KV.UNFENCE", key(kind, number));
                }
            }
        }
    }

    /// Returns one message for each sample that the cluster returns wrongly.
    List<String> faults(Caller caller) throws IOException {
        List<String> faults = new ArrayList<>();
        for (Kind kind : kinds) {
            for (int number = 0; number < KEYS; number++) {
                checkKey(caller, kind, number, faults);
            }
            if (!kind.hasLog()
                    && !("a\n" + value(0, 0) + "\nb").equals(caller.call("LRANGE", key(kind, KEYS), "0", "-1"))) {
                faults.add("the elements of " + key(kind, KEYS));
            }
            if (kind.hasLog() && !incrementOnce(caller, kind)) {
                faults.add("a retry on " + key(kind, KEYS + version));
            }
            for (int number = 0; number <= KEYS && kind.hasLog(); number++) {
                String key = key(kind, number);
                if (!refuses(caller, key, token(number) - 1) || refuses(caller, key, token(number))) {
                    faults.add("the fence of " + key);
                }
            }
        }
        return faults;
    }

    private void checkKey(Caller caller, Kind kind, int number, List<String> faults) throws IOException {
        String key = key(kind, number);
        boolean isWhole = Integer.toString(fields(number)).equals(caller.call("HLEN", key));
        for (int field = 0; field < fields(number); field++) {
            isWhole &= value(number, field).equals(caller.call("HGET", key, "f" + field));
        }
        if (!isWhole) {
            faults.add("the fields of " + key);
        }
        if (!expiry(number).equals(caller.call("PEXPIRETIME", key))) {
            faults.add("the expiry time of " + key);
        }
        if (!("-1\n" + fieldExpiry(number)).equals(caller.call("HPEXPIRETIME", key, "FIELDS", "2", "f0", "f1"))) {
            faults.add("the expiry times of the fields of " + key);
        }
    }

    private static boolean refuses(Caller caller, String key, long token) throws IOException {
        try {
            caller.call("KV.FENCE", Long.toString(token), "EXISTS", key);
            return false;
        } catch (RespClient.RefusedException refused) {
            if (!refused.code().equals("FENCED")) {
                throw refused;
            }
            return true;
        }
    }
}
