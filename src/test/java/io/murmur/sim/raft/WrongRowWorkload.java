package io.murmur.sim.raft;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/// Appends ids to some strings, while one node finds wrong versions of them on its disk whenever it starts. No wrong
/// version may reach another replica or the reply to a write. Some strings are written only at the beginning, so that
/// only a comparison can find them.
///
/// A row becomes wrong only if the other replicas have it on disk, even as part of an unfinished snapshot. Otherwise
/// there may be no majority for it, see `WrongRowsTest#leaderWinsIfOnlyItAndOneFollowerHaveEverHadTheRow`.
final class WrongRowWorkload {

    // The names of the counters.
    static final String WRITES = "appends to rows that may be wrong";
    static final String FOUND = "replicas that found their rows wrong";

    private static final String WRONG = "wrong";
    private static final int KEYS = 12;
    private static final int COLD_KEYS = 3;
    private static final long WARM_NANOS = 1_000 * World.MILLI;
    private static final int TIMEOUT_MILLIS = 500;

    private record Appended(GroupId group, Key key, String text, long length) {}

    final ShardNode unreliable;
    private final ShardSimulation simulation;
    private final SplittableRandom random;
    private final List<Appended> acknowledged = new ArrayList<>();

    /// Starts the client.
    WrongRowWorkload(ShardSimulation simulation) {
        this.simulation = simulation;
        this.random = simulation.world.stream();
        this.unreliable = simulation.nodes.get(random.nextInt(simulation.nodes.size()));
        act();
    }

    private void act() {
        GroupId group = simulation.groups.get(random.nextInt(simulation.groups.size()));
        RaftWorkload workload = simulation.workloadOf(group);
        if (!workload.isOver()) {
            int node = random.nextInt(workload.nodes());
            if (workload.processOf(node) > 0) {
                int firstKey = simulation.world.nanos() < WARM_NANOS ? 0 : COLD_KEYS;
                append(group, node, "text" + random.nextInt(firstKey, KEYS));
            }
            simulation.world.after(random.nextLong(40 * World.MILLI), this::act);
        }
    }

    private void append(GroupId group, int node, String key) {
        RaftWorkload workload = simulation.workloadOf(group);
        long id = workload.nextNumber();
        String text = id + ",";
        workload.waits(id, new RaftWaiter() {
            @Override
            public void answered(long answered, Reply reply) {
                if (reply instanceof Reply.Int(var length)) {
                    acknowledged.add(new Appended(group, Key.of(key), text, length));
                }
            }

            @Override
            public void gaveUp(long abandoned, boolean mayHaveRun) {}
        });
        GroupOperation command = new GroupOperation.Command(Request.of("APPEND", key, text));
        workload.call(node, new GroupRequest(id, id, 0, command), TIMEOUT_MILLIS);
    }

    /// Changes some rows on the disk of a node that is about to start, if it is the unreliable one.
    void beforeStart(ShardNode node) {
        if (!node.equals(unreliable)) {
            return;
        }
        for (GroupId group : simulation.groups) {
            for (int number = 0; number < KEYS; number++) {
                if (random.nextInt(4) == 0) {
                    spoil(group, Key.of("text" + number));
                }
            }
        }
    }

    private void spoil(GroupId group, Key key) {
        Row row = unreliable.rowsOf(group).get(key);
        List<ShardNode> replicas =
                simulation.placesOf(group).stream().map(simulation.nodes::get).toList();
        if (row != null
                && replicas.size() > 2
                && replicas.stream()
                        .allMatch(replica -> row.equals(replica.rowsOf(group).get(key)))) {
            replicas.forEach(replica -> replica.storedRows().flush());
            unreliable
                    .storedRows()
                    .overwrite(group, key, new Row(Item.text(Value.of(WRONG).bytes()), row.index()));
            simulation.verdicts.add(PatchWorkload.WRONG_ROWS, 1);
        }
    }

    /// Compares the replies with the final rows of each group.
    void judge(Map<GroupId, ? extends Map<Key, Row>> rows) {
        simulation.verdicts.add(WRITES, acknowledged.size());
        for (Appended write : acknowledged) {
            Row row = Objects.requireNonNull(rows.get(write.group())).get(write.key());
            String text = row == null ? "" : row.item().content().value().toString();
            if (text.contains(WRONG)
                    || !text.startsWith(
                            write.text(), (int) write.length() - write.text().length())) {
                simulation.violations.add(write + " was acknowledged, and the string is " + text);
            }
        }
    }
}
