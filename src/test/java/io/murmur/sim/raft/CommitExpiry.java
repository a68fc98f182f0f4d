package io.murmur.sim.raft;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.List;
import java.util.SplittableRandom;

/// Writes two keys or hash fields in different groups, and reads both until they have expired. The second one expires
/// no earlier than the first, so no transaction may find only the first.
final class CommitExpiry {

    static final String READS = "reads of two expiring keys";
    static final String EXPIRED = "pairs of keys seen to expire";

    private static final String READ_BOTH =
            "return {redis.call(ARGV[1], KEYS[1], unpack(ARGV, 2)), redis.call(ARGV[1], KEYS[2], unpack(ARGV, 2))}";

    /// Some lifetimes end after the deadline of the first reads.
    private static final int LONG_MILLIS = 1_500;

    private static final int SHORT_MILLIS = 200;
    private static final int READS_MAX = 8;

    private final ShardSimulation simulation;
    private final CommitCalls calls;
    private final SplittableRandom random;
    private final String early;
    private final String late;
    private final String other;
    private final boolean hasFields;
    private final int lifeMillis;
    private final Runnable then;
    private int reads;

    CommitExpiry(ShardSimulation simulation, CommitCalls calls, int number, Runnable then) {
        this.simulation = simulation;
        this.calls = calls;
        this.random = simulation.world.stream();
        int group = random.nextInt(3);
        int distance = 1 + random.nextInt(2);
        this.early = CommitCalls.key("early" + number, group);
        this.late = CommitCalls.key("late" + number, group + distance);
        this.other = CommitCalls.key("other", group + 2 * distance);
        this.hasFields = random.nextInt(4) == 0;
        this.lifeMillis = 1 + random.nextInt(random.nextInt(6) == 0 ? LONG_MILLIS : SHORT_MILLIS);
        this.then = then;
    }

    void begin() {
        List<Request> writes = List.of(write(early, lifeMillis), write(late, lifeMillis + random.nextInt(3)));
        calls.send(writes, List.of(), outcome -> {
            if (outcome instanceof Outcome.Answered) {
                readLater();
            } else {
                then.run();
            }
        });
    }

    private Request write(String key, int millis) {
        return hasFields
                ? Request.of("HSETEX", key, "PX", Integer.toString(millis), "FIELDS", "1", "f", "v")
                : Request.of("SET", key, "v", "PX", Integer.toString(millis));
    }

    private Request read(String key) {
        return hasFields ? Request.of("HGET", key, "f") : Request.of("GET", key);
    }

    private void readLater() {
        if (reads++ == READS_MAX) {
            then.run();
            return;
        }
        simulation.world.after(random.nextLong(lifeMillis * World.MILLI / 2), () -> {
            switch (random.nextInt(6)) {
                // The time of the third group can expire the second key.
                case 0 -> calls.send(List.of(read(late), useOther()), List.of(), _ -> readBoth(List.of()));
                case 1 ->
                    calls.watch(early, then, version -> readBoth(version.version() < 0 ? List.of() : List.of(version)));
                default -> readBoth(List.of());
            }
        });
    }

    /// Makes a transaction read without locks, prepare in each group, or run at its coordinator.
    private Request useOther() {
        return switch (random.nextInt(3)) {
            case 0 -> Request.of("GET", other);
            case 1 -> Request.of("SET", other, "v");
            default -> Request.of("EVAL", "return 1", "2", other, late);
        };
    }

    private void readBoth(List<GroupMessage.Watched> watched) {
        List<Request> commands = switch (random.nextInt(watched.isEmpty() ? 4 : 3)) {
            case 0 -> List.of(read(early), read(late));
            case 1, 2 -> List.of(read(early), read(late), useOther());
            default ->
                List.of(
                        hasFields
                                ? Request.of("EVAL", READ_BOTH, "2", early, late, "HGET", "f")
                                : Request.of("EVAL", READ_BOTH, "2", early, late, "GET"));
        };
        calls.send(commands, watched, outcome -> {
            List<Reply> values = CommitCalls.elementsOf(outcome);
            if (values == null) {
                then.run();
            } else {
                judge(values.get(0).equals(Reply.bulk("v")), values.get(1).equals(Reply.bulk("v")), !watched.isEmpty());
            }
        });
    }

    private void judge(boolean hasEarly, boolean hasLate, boolean watchesEarly) {
        simulation.verdicts.add(READS, hasLate ? 1 : 0);
        if (hasEarly && !hasLate) {
            simulation.violations.add("a transaction has found " + early + " after " + late + " had expired");
        } else if (watchesEarly && !hasEarly) {
            simulation.violations.add("a transaction has run although the watched key " + early + " had expired");
        }
        if (hasLate) {
            readLater();
        } else {
            simulation.verdicts.add(EXPIRED, 1);
            then.run();
        }
    }
}
