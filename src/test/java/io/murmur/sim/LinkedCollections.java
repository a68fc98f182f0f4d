package io.murmur.sim;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.engine.keyspace.Client;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.execution.Program;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.machine.Key;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Clients of linked regions whose commands change so many elements of a large collection that they cross a link in
/// several pages. Checks that every read shows each command whole or not at all, and that reads need no link.
///
/// A command adds, overwrites or removes a whole *group* of elements, and gives them all the same value. Each region
/// has groups of its own in the same keys.
final class LinkedCollections {

    /// More than one page of a link has room for.
    static final int GROUP_SIZE = 20;

    private static final int GROUPS_PER_REGION = 2;
    private static final int READ_ATTEMPTS = 4;
    private static final long RETRY_MILLIS = 250;
    private static final long TRANSFER_MILLIS = 300;
    private static final long STEP_MILLIS = 20;
    private static final int SETTLING_STEPS = 150;

    /// The types of the keys, each with the commands that add and remove elements.
    enum Commands {
        HASH("HSET", "HDEL"),
        SET("SADD", "SREM"),
        SORTED_SET("ZADD", "ZREM");

        private final String addition;
        private final String removal;

        Commands(String addition, String removal) {
            this.addition = addition;
            this.removal = removal;
        }

        Key key() {
            return Key.of(SimLimit.KEPT + ":{groups}" + name());
        }

        Request add(String group, long value) {
            List<String> words = new ArrayList<>(List.of(addition, key().toString()));
            for (String name : namesOf(group)) {
                words.addAll(
                        switch (this) {
                            case HASH -> List.of(name, Long.toString(value));
                            case SET -> List.of(name);
                            case SORTED_SET -> List.of(Long.toString(value), name);
                        });
            }
            return Request.of(words.toArray(String[]::new));
        }

        Request remove(String group) {
            List<String> words = new ArrayList<>(List.of(removal, key().toString()));
            words.addAll(namesOf(group));
            return Request.of(words.toArray(String[]::new));
        }

        Request delete() {
            return Request.of("DEL", key().toString());
        }
    }

    private final World world;
    private final SplittableRandom random;
    private final List<String> violations;
    private final Verdicts verdicts;
    private long operations;

    LinkedCollections(World world, List<String> violations, Verdicts verdicts) {
        this.world = world;
        this.random = world.stream();
        this.violations = violations;
        this.verdicts = verdicts;
    }

    /// Makes a region send even the smallest collections in pages.
    static void useSmallPages(SimRegion region) {
        for (SimNode node : region.cluster().nodes()) {
            RowLimits limits = node.rowLimits();
            node.useRows(new RowLimits(limits.headElements(), limits.stepRows(), 0));
        }
    }

    static List<String> namesOf(String group) {
        return IntStream.range(0, GROUP_SIZE).mapToObj(i -> group + ":" + i).toList();
    }

    /// May start a write or a read in `region`.
    void act(SimRegion region) {
        Commands type = Commands.values()[random.nextInt(Commands.values().length)];
        String group = region.name() + "-" + random.nextInt(GROUPS_PER_REGION);
        int node = random.nextInt(region.cluster().size());
        switch (random.nextInt(40)) {
            case 0, 1, 2 -> write(region, node, type.key(), List.of(type.add(group, operations)), _ -> {});
            case 3 -> write(region, node, type.key(), List.of(type.remove(group)), _ -> {});
            case 4 -> write(region, node, type.key(), List.of(type.delete(), type.add(group, operations)), _ -> {});
            case 5 -> writeAllGroups(region);
            case 6, 7, 8, 9, 10, 11, 12, 13 -> read(region, node, type.key(), _ -> {});
            default -> {}
        }
    }

    /// Gives the links of a region several pages to carry.
    private void writeAllGroups(SimRegion region) {
        for (Commands type : Commands.values()) {
            List<Request> commands = IntStream.range(0, GROUPS_PER_REGION)
                    .mapToObj(group -> type.add(region.name() + "-" + group, operations))
                    .toList();
            write(region, random.nextInt(region.cluster().size()), type.key(), commands, _ -> {});
        }
    }

    /// Executes a command, or a transaction of several.
    void write(SimRegion region, int node, Key key, List<Request> commands, Consumer<Outcome> whenDone) {
        var program =
                new Program(commands, commands.size() > 1, Client.forDatabase(0), List.of(), Program.Origin.PLAIN);
        var id = new OperationId(1L << 20, OperationId.firstSequenceAt(world.wallMillis()) + ++operations);
        region.submit(node, new ClientOperation.Execute(List.of(key), program.encode(), id), whenDone);
    }

    /// Reads a key and checks its groups. `whenDone` gets the value of each group, or null if the read has failed.
    void read(SimRegion region, int node, Key key, Consumer<@Nullable Map<String, String>> whenDone) {
        region.submit(node, SimContent.queryOf(key, 0), outcome -> {
            StoredObject object = SimContent.objectOf(outcome);
            whenDone.accept(object == null ? null : groupsOf(object, key + " in " + region.name()));
        });
    }

    private Map<String, String> groupsOf(StoredObject object, String place) {
        Map<String, List<String>> values = new TreeMap<>();
        KeyContent content = KeyContent.of(object, ConflictRule.SIBLINGS, world.wallMillis());
        if (content != null) {
            Objects.requireNonNull(WriteContent.elementsOf(content.content()))
                    .entries()
                    .forEach((name, value) -> values.computeIfAbsent(
                                    name.toString().split(":", -1)[0], _ -> new ArrayList<>())
                            .add(value.toString()));
        }

        Map<String, String> groups = new TreeMap<>();
        values.forEach((group, all) -> {
            verdicts.add("links.wholeCommands", 1);
            groups.put(group, all.getFirst());
            if (all.size() != GROUP_SIZE || all.stream().distinct().count() > 1) {
                violations.add(place + " shows a part of a command at " + world.nanos() / World.MILLI + " ms: " + group
                        + " = " + all);
            }
        });
        return groups;
    }

    /// Cuts all links in the middle of their transfers, and ends the faults within the regions. Then checks that each
    /// region that has its first copy can read all keys.
    void checkWithoutLinks(List<SimRegion> regions) {
        regions.stream()
                .filter(region ->
                        !region.links().isCopying() && !region.links().current().isEmpty())
                .forEach(this::writeAllGroups);
        world.runUntil(world.nanos() + random.nextLong(TRANSFER_MILLIS * World.MILLI));

        // A heal that was scheduled earlier must not end this cut.
        for (int step = 0; step < 2 * SETTLING_STEPS; step++) {
            for (SimRegion region : regions) {
                region.all().forEach(region::cutTo);
                if (step == 0) {
                    region.cluster().endFaults();
                } else if (step == SETTLING_STEPS && !region.links().isCopying()) {
                    Stream.of(Commands.values()).forEach(type -> checkReadable(region, type.key(), READ_ATTEMPTS));
                }
            }
            world.runUntil(world.nanos() + STEP_MILLIS * World.MILLI);
        }
    }

    private void checkReadable(SimRegion region, Key key, int attempts) {
        read(region, region.anyMember(random), key, groups -> {
            if (groups != null) {
                verdicts.add("links.readsDuringCut", 1);
            } else if (attempts > 1) {
                world.after(RETRY_MILLIS * World.MILLI, () -> checkReadable(region, key, attempts - 1));
            } else {
                violations.add(region.name() + " cannot read " + key + " without its links");
            }
        });
    }
}
