package io.murmur.load.upgrade;

import io.murmur.load.drill.Findings;
import io.murmur.load.target.Pause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Leaderless counters and collections with expiry times, which are written before, during and after the upgrade. Every
/// node must show the values and expiry times that Redis would show.
///
/// Each [#advance] creates new keys, and sends one more command to each earlier key. So the commands of a key are
/// executed by different versions. The replicas must agree before each call, because an outdated replica of a release
/// up to 0.6 can give a write the wrong expiry time.
final class ExpiringKeys {

    private static final long FAR_MILLIS = 4_102_444_800_000L;

    /// A command is not judged if its key expires while it runs, or this close to it.
    private static final long MARGIN_MILLIS = 200;

    private static final long NEVER = -1;
    private static final long MISSING = -2;

    /// The number of members of one addition to a large set. The second addition gives it rows.
    private static final int MEMBERS = 40;

    private enum Type {
        COUNTER,
        HASH,
        SET,
        LARGE_SET
    }

    /// The steps of a key. A key whose steps are done gets an addition at every third call.
    private enum Step {
        ADD,
        SET_EX,
        SET_EX_SOON,
        EXPIRE,
        EXPIRE_SOON,
        PERSIST
    }

    private static final List<List<Step>> HISTORIES = List.of(
            List.of(Step.ADD, Step.EXPIRE, Step.ADD, Step.EXPIRE, Step.ADD),
            List.of(Step.ADD, Step.EXPIRE_SOON, Step.ADD, Step.ADD),
            List.of(Step.ADD, Step.EXPIRE_SOON, Step.EXPIRE, Step.ADD, Step.PERSIST, Step.ADD));
    private static final List<List<Step>> COUNTER_HISTORIES = List.of(
            List.of(Step.SET_EX, Step.ADD, Step.ADD, Step.EXPIRE, Step.ADD),
            List.of(Step.SET_EX_SOON, Step.ADD, Step.ADD),
            List.of(Step.SET_EX_SOON, Step.ADD, Step.PERSIST, Step.ADD));

    private final LeaderlessCommands.Nodes nodes;
    private final long soonMillis;
    private final Findings findings;
    private final List<Key> keys = new ArrayList<>();
    private int calls;
    private int writes;
    private int reads;
    private int expired;
    private int dropped;

    /// @param soonMillis the lifetime of the keys that expire during the drill
    ExpiringKeys(LeaderlessCommands.Nodes nodes, long soonMillis, Findings findings) {
        this.nodes = nodes;
        this.soonMillis = soonMillis;
        this.findings = findings;
    }

    /// Creates keys with these prefixes, and changes the earlier ones, through the nodes in turn.
    void advance(List<String> prefixes, List<Integer> running) {
        calls++;
        for (String prefix : prefixes) {
            for (Type type : Type.values()) {
                Stream.concat(HISTORIES.stream(), type == Type.COUNTER ? COUNTER_HISTORIES.stream() : Stream.empty())
                        .forEach(steps -> keys.add(new Key(prefix, type, steps, keys.size())));
            }
        }
        keys.stream()
                .filter(key -> prefixes.contains(key.prefix) && !key.isDropped)
                .forEach(key -> key.advance(running.get((key.number + calls) % running.size())));
    }

    /// Reads each key through one of the nodes, which changes with each [#advance]. The replicas must agree.
    void check(String stage, List<Integer> running) {
        for (Key key : keys) {
            key.check(stage, running.get((key.number / 2 + calls) % running.size()));
        }
    }

    /// Waits until the last of the short lifetimes has passed, and reads each key through each node.
    void checkAtEnd(String stage, List<Integer> running) {
        long lastMillis = keys.stream()
                .mapToLong(key -> key.expiryMillis)
                .filter(time -> time < FAR_MILLIS)
                .max()
                .orElse(NEVER);
        Pause.millis(Math.max(0, lastMillis + 2 * MARGIN_MILLIS - System.currentTimeMillis()));
        running.forEach(node -> keys.forEach(key -> key.check(stage, node)));
    }

    void report() {
        findings.say("%d expiring keys: %d writes, %d reads of value and expiry time, %d expiries, %d keys given up"
                .formatted(keys.size(), writes, reads, expired, dropped));
        if (dropped > keys.size() / 4) {
            findings.notShown("expiring keys: too many had a write with an unknown outcome");
        }
    }

    /// A key, and what Redis would hold.
    private final class Key {
        private final String prefix;
        private final Type type;
        private final List<Step> steps;
        private final int number;
        private final List<String> history = new ArrayList<>();

        /// The fields or members with their counts. A counter has one entry.
        private final Map<String, Long> contents = new TreeMap<>();

        private long expiryMillis = NEVER;
        private int done;

        /// Whether the state is unknown, or was already reported as wrong.
        private boolean isDropped;

        Key(String prefix, Type type, List<Step> steps, int number) {
            this.prefix = prefix;
            this.type = type;
            this.steps = steps;
            this.number = number;
        }

        private String name() {
            return prefix + "expiring-" + number;
        }

        void advance(int node) {
            int index = done++;
            if (index >= steps.size() && index % 3 != 0) {
                return;
            }
            Step step = index < steps.size() ? steps.get(index) : Step.ADD;
            long beginMillis = expireIfDue();
            long oldExpiryMillis = expiryMillis;
            String command = apply(step, beginMillis);
            String reply = nodes.ask(node, command.split(" ", -1));
            history.add("node " + node + " at " + beginMillis + ": " + step + " -> " + reply);
            writes++;
            boolean isDone = reply.matches("OK|\\d+");
            if (!isDone && !Findings.isDocumented(reply.split(" ", 2)[0])) {
                findings.fault("node " + node + " answers " + command + " with " + reply);
            }
            if (!isDone || isSince(beginMillis, oldExpiryMillis) || isSince(beginMillis, expiryMillis)) {
                isDropped = true;
                dropped++;
            }
        }

        /// Waits if the key is about to expire, and applies an expiry time that has passed. Returns the time.
        private long expireIfDue() {
            if (Math.abs(expiryMillis - System.currentTimeMillis()) <= 2 * MARGIN_MILLIS) {
                Pause.millis(Math.max(0, expiryMillis + 2 * MARGIN_MILLIS - System.currentTimeMillis()));
            }
            long nowMillis = System.currentTimeMillis();
            if (expiryMillis != NEVER && expiryMillis < nowMillis) {
                contents.clear();
                expiryMillis = NEVER;
                expired++;
            }
            return nowMillis;
        }

        private static boolean isSince(long beginMillis, long timeMillis) {
            return timeMillis >= beginMillis && timeMillis <= System.currentTimeMillis() + MARGIN_MILLIS;
        }

        /// Changes the expected state, and returns the command that does the same.
        private String apply(Step step, long nowMillis) {
            boolean isSoon = step == Step.SET_EX_SOON || step == Step.EXPIRE_SOON;
            // Far times both grow and shrink.
            long time = isSoon ? nowMillis + soonMillis : FAR_MILLIS + (number + calls) % 5 * 1_000L;
            return switch (step) {
                case ADD -> add();
                case SET_EX, SET_EX_SOON -> {
                    contents.put("", 100L);
                    expiryMillis = time;
                    yield "SET " + name() + " 100 PXAT " + time;
                }
                case EXPIRE, EXPIRE_SOON -> {
                    expiryMillis = contents.isEmpty() ? NEVER : time;
                    yield "PEXPIREAT " + name() + " " + time;
                }
                case PERSIST -> {
                    expiryMillis = NEVER;
                    yield "PERSIST " + name();
                }
            };
        }

        private String add() {
            return switch (type) {
                case COUNTER -> {
                    contents.merge("", 1L, Long::sum);
                    yield "INCR " + name();
                }
                case HASH -> {
                    String field = "f" + done % 3;
                    contents.merge(field, 1L, Long::sum);
                    yield "HINCRBY " + name() + " " + field + " 1";
                }
                case SET, LARGE_SET -> {
                    StringBuilder command = new StringBuilder("SADD " + name());
                    for (int member = 0; member < (type == Type.SET ? 1 : MEMBERS); member++) {
                        contents.put(done + "-" + member, 1L);
                        command.append(" " + done + "-" + member);
                    }
                    yield command.toString();
                }
            };
        }

        void check(String stage, int node) {
            if (isDropped) {
                return;
            }
            long beginMillis = expireIfDue();
            String actual =
                    actualValue(node) + ", expiry time " + nodes.ask(node, new String[] {"PEXPIRETIME", name()});
            String expected = expectedValue() + ", expiry time " + (contents.isEmpty() ? MISSING : expiryMillis);
            if (isSince(beginMillis, expiryMillis)) {
                return;
            }
            reads++;
            if (!actual.equals(expected)) {
                isDropped = true;
                findings.fault(stage + ": node " + node + " shows " + name() + " as " + actual + " instead of "
                        + expected + ", after " + history);
            }
        }

        private String actualValue(int node) {
            return switch (type) {
                case COUNTER -> nodes.ask(node, new String[] {"GET", name()});
                case HASH ->
                    sorted(nodes.ask(node, new String[] {"HGETALL", name()}).replaceAll("(f\\d)\n", "$1="));
                case SET, LARGE_SET -> sorted(nodes.ask(node, new String[] {"SMEMBERS", name()}));
            };
        }

        private static String sorted(String lines) {
            return lines.lines().sorted().toList().toString();
        }

        private String expectedValue() {
            return switch (type) {
                case COUNTER -> String.valueOf(contents.get(""));
                case HASH -> contents.entrySet().toString();
                case SET, LARGE_SET -> contents.keySet().toString();
            };
        }
    }
}
