package io.murmur.sim.spec;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks that no read shows a part of a write.
///
/// Each write changes all fields of one group alike, so these are equal in every read. A replica misses some writes.
/// It then catches up in small pages, while the links fail again and the client reads and writes at any node.
///
/// There is one exception until the heal. Removing the last field deletes the key. If a replica has continued a count
/// concurrently, a replica leaves out that count while it lacks the sum that was deleted ([GroupRead]).
final class WholeWriteRun {
    private static final Key KEY = Key.of("groups");
    private static final int ROUNDS = 5;
    private static final int GROUPS = 3;
    private static final int FIELDS = 10;

    private final SplittableRandom random;
    private final ScriptedCluster cluster;
    private final Connection client;
    private final Findings findings;
    private final List<String> lines = new ArrayList<>();
    private int writes;
    private int isolated = -1;
    private boolean isHealed;

    /// The node that has executed the latest program, and the fields whose deleted sums it lacked when that began.
    private int executor;

    private Set<String> lackedAtExecution = Set.of();

    private WholeWriteRun(long seed, Safeguards safeguards) {
        var world = new World(seed);
        this.random = world.stream();
        var shape = new ScriptedCluster.Shape(
                random.nextBoolean(), ConflictRule.SIBLINGS, true, random.nextInt(8) == 0, random.nextInt(3) == 0);
        this.cluster = new ScriptedCluster(world, shape, safeguards);
        this.client = new Connection(cluster, 1, false);
        this.findings = new Findings("seed " + seed + ", " + shape);
    }

    static Findings run(long seed, Safeguards safeguards) {
        return new WholeWriteRun(seed, safeguards).run();
    }

    private Findings run() {
        cluster.restartWithSmallPages();
        cluster.watchPrograms(this::noteExecutor);
        cluster.moveReplicas(ROUNDS * ScriptedCluster.DETECTION_MILLIS);
        for (int round = 0; round < ROUNDS; round++) {
            int lagging = anyNode();
            cutOff(lagging);
            cluster.pass(ScriptedCluster.DETECTION_MILLIS);
            IntStream.range(0, 2 * GROUPS).forEach(_ -> write(anyNode()));
            interruptRepair(lagging);
            for (int node = 0; node < cluster.size(); node++) {
                lookUp(node);
                read(node);
                write(node);
                read(node);
            }
        }
        cluster.split(_ -> 0);
        cluster.endFaults();
        isHealed = true;
        if (!cluster.converge(_ -> true) || !cluster.replicasOf(KEY).stream().allMatch(this::readSoon)) {
            findings.violate("the key is not available after the heal", lines);
        }
        findings.addFactsOf(cluster);
        return findings;
    }

    /// Ends the cut until the head of the lagging replica changes, which the first page does.
    private void interruptRepair(int lagging) {
        StoredObject before = cluster.storedAt(lagging, KEY);
        cluster.split(_ -> 0);
        World world = cluster.world();
        world.runUntil(
                world.nanos() + 2_000 * World.MILLI,
                () -> !cluster.storedAt(lagging, KEY).equals(before));
        cluster.pass(random.nextInt(5));
        cutOff(random.nextBoolean() ? lagging : anyNode());
        cluster.pass(ScriptedCluster.DETECTION_MILLIS);
    }

    private void cutOff(int victim) {
        isolated = victim;
        lines.add("n" + victim + " is cut off");
        cluster.split(node -> node == victim ? 1 : 0);
    }

    private void write(int node) {
        List<String> fields = fieldsOf(random.nextInt(GROUPS)).toList();
        String value = Integer.toString(1_000 * ++writes);
        String command = switch (random.nextInt(4)) {
            case 0 -> "HDEL groups #";
            case 1 -> "HINCRBY groups # 1";
            default -> "HSET groups # " + value;
        };
        List<Request> requests = fields.stream()
                .map(field -> Request.of(command.replace("#", field).split(" ", -1)))
                .toList();
        lines.add("n" + node + " " + command.replace("#", fields.toString()) + " -> "
                + client.transact(node, KEY, requests));
    }

    /// Checks that reads of single fields show what the reads of all fields before and after them show.
    private void lookUp(int node) {
        if (!cluster.world().usesRuns()) {
            return;
        }
        List<String> fields = IntStream.range(0, GROUPS)
                .boxed()
                .flatMap(WholeWriteRun::fieldsOf)
                .toList();
        Request all = Request.of(
                Stream.concat(Stream.of("HMGET", "groups"), fields.stream()).toArray(String[]::new));
        Reply before = client.readFields(node, KEY, all);
        if (!(before instanceof Reply.Array(var values))) {
            return;
        }
        List<String> wrong = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            Reply single = client.readFields(node, KEY, Request.of("HGET", "groups", fields.get(i)));
            if (single != null && !single.equals(values.get(i))) {
                wrong.add("n" + node + " reads " + single + " instead of " + values.get(i) + " in " + fields.get(i));
            }
        }
        if (!wrong.isEmpty() && before.equals(client.readFields(node, KEY, all))) {
            findings.violate(
                    "a read of one field differs",
                    Stream.concat(lines.stream(), wrong.stream()).toList());
        }
    }

    private boolean readSoon(int node) {
        for (int attempt = 0; attempt < 20; attempt++) {
            if (read(node)) {
                return true;
            }
            cluster.pass(ScriptedCluster.DETECTION_MILLIS);
        }
        return false;
    }

    private boolean read(int node) {
        List<Request> reads = IntStream.range(0, GROUPS)
                .mapToObj(group -> Request.of(Stream.concat(Stream.of("HMGET", "groups"), fieldsOf(group))
                        .toArray(String[]::new)))
                .toList();
        lackedAtExecution = Set.of();
        Connection.Answer answer = client.transact(node, KEY, reads);
        // The lane can merge further rows before it executes the program.
        List<Set<String>> lacking = List.of(lackedAtExecution, fieldsLackingSums(executor));
        lines.add("n" + node + " reads " + answer);
        List<Reply> groups = answer.replies();
        ScriptedCluster.Shape shape = cluster.shape();
        if (groups != null) {
            findings.count("wholeWrites.reads");
        } else if (!shape.moves() && !shape.isLossy() && (shape.isPassive() || node != isolated)) {
            findings.count(shape.isPassive() ? "wholeWrites.refusedInPassive" : "wholeWrites.refusedWithQuorum");
        }
        for (int group = 0; groups != null && group < GROUPS; group++) {
            var read = new GroupRead(fieldsOf(group).toList(), OneRedis.textOf(groups.get(group)));
            if (read.isWholeExcept(Set.of())) {
                continue;
            }
            if (!isHealed && lacking.stream().anyMatch(read::isWholeExcept)) {
                findings.count("wholeWrites.lackingSums");
            } else {
                findings.violate("a read shows a part of a write", lines);
            }
        }
        return groups != null;
    }

    private void noteExecutor(int node) {
        executor = node;
        lackedAtExecution = fieldsLackingSums(node);
    }

    /// Returns the fields with a count whose deleted sum the node lacks.
    private Set<String> fieldsLackingSums(int node) {
        StoredObject head = cluster.storedAt(node, KEY);
        return IntStream.range(0, GROUPS)
                .boxed()
                .flatMap(WholeWriteRun::fieldsOf)
                .filter(field -> ElementRows.lacksDeletedSum(
                        head, cluster.storedAt(node, ElementRows.keyOf(KEY, Value.of(field)))))
                .collect(Collectors.toSet());
    }

    private static Stream<String> fieldsOf(int group) {
        return IntStream.range(0, FIELDS).mapToObj(field -> group + "." + field);
    }

    private int anyNode() {
        return random.nextInt(cluster.size());
    }
}
