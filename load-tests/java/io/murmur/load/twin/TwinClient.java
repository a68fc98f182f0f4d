package io.murmur.load.twin;

import io.murmur.load.drill.Findings;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import io.murmur.load.twin.KeyRecord.State;
import io.murmur.load.twin.RandomCommands.Command;
import io.murmur.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One client that sends each command to a node and then to Redis, and reports different replies. Not thread-safe.
///
/// A command that the node refuses without effect is not sent to Redis. After an unknown outcome, the command's keys
/// rest until [#resynchronize], because the write could still arrive and overlap with the next one.
public final class TwinClient {

    /// No command begins this close before an expiry time of its keys, since Redis executes it a little later.
    private static final long GUARD_MILLIS = 100;

    /// The assumed precision with which the servers apply an expiry time.
    private static final long MARGIN_MILLIS = 20;

    /// How long a node gets no commands after one has failed.
    private static final long AVOID_MILLIS = 1_000;

    private static final int READS_MAX = 50;

    private final List<? extends Server> nodes;
    private final Server redis;
    private final Findings findings;
    private final RandomGenerator random;
    private final RandomCommands commands;
    private final List<KeyRecord> keys;
    private final long[] avoidedUntilMillis;
    private final Map<String, Integer> errors = new TreeMap<>();
    private final Map<String, Integer> differences = new TreeMap<>();
    private Phase phase = new Phase("start", false, List.of());
    private long compared;
    private long afterMiss;
    private long adopted;

    /// The situation in which commands are sent.
    ///
    /// @param isFaulty whether a replica probably misses the writes
    /// @param returned the nodes that have just returned, which get most commands
    public record Phase(String name, boolean isFaulty, List<Integer> returned) {}

    /// @param horizonMillis how far ahead an expiry time that passes during the run can be
    public TwinClient(
            List<? extends Server> nodes, Server redis, long seed, int keys, long horizonMillis, Findings findings) {
        this.nodes = nodes;
        this.redis = redis;
        this.findings = findings;
        this.random = new SplittableRandom(seed);
        this.commands = new RandomCommands(random, keys, horizonMillis);
        this.keys = Stream.generate(KeyRecord::new).limit(keys).toList();
        this.avoidedUntilMillis = new long[nodes.size()];
    }

    /// Sends a random command, and sometimes reads its keys. Reads are rare, because they repair the replicas.
    ///
    /// @throws IOException if Redis fails
    public void step(Phase now) throws IOException {
        phase = now;
        int key = random.nextInt(keys.size());
        Command command = commands.next(key, kindOf(key));
        boolean wasMissed = keys.get(key).isMissed && !phase.isFaulty();
        if (!compare(command, chooseNode())) {
            return;
        }
        afterMiss += wasMissed ? 1 : 0;
        for (int written : command.keys()) {
            keys.get(written).isMissed = phase.isFaulty();
            if (random.nextInt(100) < (wasMissed ? 60 : 5)) {
                read(written, chooseNode());
            }
        }
    }

    private int chooseNode() {
        List<Integer> returned = phase.returned();
        int node = returned.isEmpty() || random.nextInt(3) == 0
                ? random.nextInt(nodes.size())
                : returned.get(random.nextInt(returned.size()));
        for (int tries = 0; tries < nodes.size() && System.currentTimeMillis() < avoidedUntilMillis[node]; tries++) {
            node = (node + 1) % nodes.size();
        }
        return node;
    }

    /// Waits until all expiry times have passed, except those that never do.
    public void awaitExpiry() {
        long lastMillis = keys.stream().flatMap(key -> key.times.stream()).reduce(0L, Math::max);
        Pause.millis(Math.max(0, lastMillis + 2 * MARGIN_MILLIS - System.currentTimeMillis()));
        keys.forEach(key -> key.times.clear());
    }

    /// Compares the contents and expiry times of all keys that are not resting. Each is read through one node, and
    /// `pass` selects which. The cluster must be healthy, and [#awaitExpiry] must have been called.
    public void readAll(String name, int pass) throws IOException {
        phase = new Phase(name, false, List.of());
        for (int key = 0; key < keys.size(); key++) {
            keys.get(key).isMissed = false;
            for (int tries = 1; !read(key, (key + pass) % nodes.size()) && isCompared(key); tries++) {
                if (tries == READS_MAX) {
                    throw new IOException(name + ": cannot read " + RandomCommands.nameOf(key)
                            + keys.get(key).history());
                }
                Pause.millis(GUARD_MILLIS);
            }
        }
    }

    /// Lets the resting keys take part again. The replicas must agree, and [#awaitExpiry] must have been called.
    public void resynchronize() throws IOException {
        for (int key = 0; key < keys.size(); key++) {
            KeyRecord known = keys.get(key);
            String name = RandomCommands.nameOf(key);
            if (known.state == State.WRONG) {
                Contents.succeed(nodes.getFirst(), "DEL", name);
                Contents.succeed(redis, "DEL", name);
                known.note("deleted after the difference");
            } else if (known.state == State.UNCERTAIN) {
                Contents.copy(name, nodes.getFirst(), redis);
                known.note("Redis got the converged contents");
                adopted++;
            }
            known.state = State.COMPARED;
        }
    }

    private boolean isCompared(int key) {
        return keys.get(key).state == State.COMPARED;
    }

    /// Returns whether all reads were compared and equal.
    private boolean read(int key, int node) throws IOException {
        for (Command read : commands.reads(key, kindOf(key))) {
            if (!compare(read, node)) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Kind kindOf(int key) throws IOException {
        return Contents.kindOf(RandomCommands.nameOf(key), redis);
    }

    /// Returns whether both servers have executed the command, with equal replies.
    private boolean compare(Command command, int node) throws IOException {
        List<KeyRecord> named =
                command.keys().stream().distinct().map(keys::get).toList();
        long beginMillis = System.currentTimeMillis() - MARGIN_MILLIS;
        long guardMillis = beginMillis + MARGIN_MILLIS + GUARD_MILLIS;
        if (!command.keys().stream().allMatch(this::isCompared)
                || command.times().stream().anyMatch(time -> time <= guardMillis)
                || named.stream().anyMatch(key -> key.mayExpireBetween(beginMillis, guardMillis))) {
            return false;
        }
        // RENAME and COPY pass the times of one key on to another.
        List<Long> times = new ArrayList<>(command.times());
        named.forEach(key -> times.addAll(key.times.tailSet(beginMillis)));
        named.forEach(key -> key.times.addAll(times));

        Reply reply = call(command, node);
        List<String> actual = ReplyTexts.of(command.name(), reply);
        String line = "%d, %s, node %d: %s -> %s"
                .formatted(beginMillis + MARGIN_MILLIS, phase.name(), node, command, ReplyTexts.abridged(actual));
        named.forEach(key -> key.note(line));
        if (reply instanceof Reply.Failure failure && Findings.isDocumented(failure.code())) {
            errors.merge(failure.code(), 1, Integer::sum);
            avoidedUntilMillis[node] = System.currentTimeMillis() + AVOID_MILLIS;
            if (!new RespClient.RefusedException(failure.code()).isNotExecuted()) {
                markUncertain(command, named);
            }
            return false;
        }
        for (int key : command.keys()) {
            Contents.removeExpiredFields(RandomCommands.nameOf(key), redis);
        }
        List<String> expected = ReplyTexts.of(command.name(), redis.call(command.words()));
        long endMillis = System.currentTimeMillis() + MARGIN_MILLIS;
        if (named.stream().anyMatch(key -> key.mayExpireBetween(beginMillis, endMillis))) {
            markUncertain(command, named);
            return false;
        }
        compared++;
        if (!actual.equals(expected)) {
            differences.merge(command.name(), 1, Integer::sum);
            StringBuilder message = new StringBuilder(command + " returned " + ReplyTexts.difference(actual, expected));
            named.forEach(key -> message.append(key.history()));
            findings.fault(message.toString());
            named.forEach(key -> key.state = State.WRONG);
        }
        return actual.equals(expected);
    }

    private static void markUncertain(Command command, List<KeyRecord> named) {
        if (!command.isRead()) {
            named.forEach(key -> key.state = State.UNCERTAIN);
        }
    }

    private Reply call(Command command, int node) {
        try {
            return nodes.get(node).call(command.words());
        } catch (IOException lost) {
            return new Reply.Failure("UNKNOWN", "no reply");
        }
    }

    /// Returns how many commands were the first on a key after a write that a replica has probably missed.
    public long commandsAfterMiss() {
        return afterMiss;
    }

    /// Returns a line for the report.
    public String summary() {
        return "%d replies compared, %d of them to the first command after a missed write; errors %s;"
                        .formatted(compared, afterMiss, errors)
                + " %d uncertain keys resynchronized; differences %s".formatted(adopted, differences);
    }
}
