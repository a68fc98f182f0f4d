package io.murmur.sim;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.engine.keyspace.Client;
import io.murmur.leaderless.execution.Program;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.resp.Request;
import io.murmur.server.redis.causal.CausalSession;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The clients of a run with several regions, and the checks of what they see.
///
/// Each string, set member and list item is written once, and removed at most once. So the replies alone say whether it
/// must exist at the end, in whatever order the regions have merged.
final class LinkedClients {

    private static final int COLLECTIONS = 2;
    private static final long LIFETIME_MILLIS = 1_500;
    private static final int WAIT_MILLIS = 500;

    private enum Kind {
        STRING,
        EXPIRING,
        MEMBER,
        LIST_ITEM,
        INCREMENT
    }

    /// A write. It is certain if it was acknowledged, unless its region was lost or rebuilt before `WAIT` confirmed it.
    private static final class Write {
        private final SimRegion region;
        private final int rebuilds;
        private boolean isAcknowledged;
        private boolean isEverywhere;
        private String reply = "none";

        Write(SimRegion region) {
            this.region = region;
            this.rebuilds = region.rebuilds();
        }

        /// Returns whether the write was made in `other`, and no rebuild has discarded it there.
        boolean isIn(SimRegion other) {
            return region.equals(other) && rebuilds == region.rebuilds();
        }

        boolean isCertain() {
            return isAcknowledged && (isEverywhere || (!region.isLost() && isIn(region)));
        }

        @Override
        public String toString() {
            return region.name() + ": " + reply;
        }
    }

    private static final class Item {
        private final Kind kind;
        private final Key key;
        private final Value value;
        private final Write creation;

        /// The writes that remove the item. If it expires, they remove its expiry time instead.
        private final List<Write> changes = new ArrayList<>();

        private boolean isOlderThanLinks;

        Item(Kind kind, Key key, Value value, Write creation) {
            this.kind = kind;
            this.key = key;
            this.value = value;
            this.creation = creation;
        }

        boolean isChanged() {
            return changes.stream().anyMatch(Write::isCertain);
        }

        @Override
        public String toString() {
            return kind + " " + value + " of " + key + " from " + creation.region.name()
                    + (changes.isEmpty() ? "" : ", changed by " + changes);
        }
    }

    private final World world;
    private final SplittableRandom random;
    private final Safeguards safeguards;
    private final List<String> violations;
    private final Verdicts verdicts;
    private final List<Item> items = new ArrayList<>();
    private long operations;

    LinkedClients(World world, Safeguards safeguards, List<String> violations, Verdicts verdicts) {
        this.world = world;
        this.random = world.stream();
        this.safeguards = safeguards;
        this.violations = violations;
        this.verdicts = verdicts;
    }

    /// Notes that all replicas of the first region hold the acknowledged writes so far.
    void markOlderThanLinks() {
        items.forEach(item -> item.isOlderThanLinks = item.creation.isAcknowledged);
    }

    /// Starts one random operation in `region`. A session continues in `other`.
    void act(SimRegion region, SimRegion other) {
        int choice = items.isEmpty() ? 0 : random.nextInt(10);
        if (choice < 4) {
            create(region, other);
        } else if (choice < 7) {
            change(items.get(items.size() - 1 - random.nextInt(Math.min(items.size(), 40))), region);
        } else if (choice < 9) {
            check(items.get(random.nextInt(items.size())), region);
        } else {
            // Only these keys are evicted.
            submit(
                    region,
                    put(Key.of("cached" + random.nextInt(8)), new Mutation.Set(Value.of("value" + operations), 0)),
                    _ -> {});
        }
    }

    private ClientOperation.Put put(Key key, Mutation mutation) {
        return new ClientOperation.Put(key, mutation, null, nextId(), AttemptCount.ONLY, 0);
    }

    private OperationId nextId() {
        return new OperationId(1, OperationId.firstSequenceAt(world.wallMillis()) + ++operations);
    }

    private void submit(SimRegion region, ClientOperation operation, Consumer<Outcome> whenDone) {
        region.submit(region.anyMember(random), operation, whenDone);
    }

    private void create(SimRegion region, SimRegion other) {
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        boolean isShared = kind != Kind.STRING && kind != Kind.EXPIRING;
        Key key = Key.of(SimLimit.KEPT + ":" + kind + (isShared ? random.nextInt(COLLECTIONS) : items.size()));
        String text = "item-" + items.size() + (kind == Kind.LIST_ITEM ? "-".repeat(100) : "");
        Item item = new Item(kind, key, Value.of(text), new Write(region));
        items.add(item);
        ClientOperation put = switch (kind) {
            case STRING -> put(key, new Mutation.Set(item.value, 0));
            case EXPIRING -> put(key, new Mutation.Set(item.value, world.wallMillis() + LIFETIME_MILLIS));
            case MEMBER -> put(key, new PutElements(KeyType.SET, List.of(new PutElements.Entry(item.value, null))));
            case LIST_ITEM ->
                new ClientOperation.Execute(
                        List.of(key),
                        new Program(
                                        List.of(Request.of("RPUSH", key.toString(), text)),
                                        false,
                                        Client.forDatabase(0),
                                        List.of(),
                                        Program.Origin.PLAIN)
                                .encode(),
                        nextId());
            case INCREMENT -> put(key, new CounterAdd(1));
        };
        submit(region, put, outcome -> {
            VersionVector context = outcome.writtenContext();
            item.creation.isAcknowledged = context != null;
            if (context != null && random.nextInt(3) != 0) {
                awaitOtherRegions(item.creation, key, context);
            }
            if (context != null && kind == Kind.STRING && !other.equals(region)) {
                var session =
                        new CausalSession(region.cluster().shared().first().partitions(), safeguards);
                session.observe(put, outcome);
                move(session, item, other);
            }
        });
    }

    /// Sends `WAIT` for all replicas but one, which proves a majority in each region.
    private void awaitOtherRegions(Write write, Key key, VersionVector context) {
        SimRegion region = write.region;
        int replicas = ScriptedCluster.REPLICAS * (1 + region.links().current().size()) - 1;
        boolean isLinked = region.isSettled()
                && region.all().stream().allMatch(any -> !any.isLost())
                && replicas > ScriptedCluster.REPLICAS;
        submit(
                region,
                new ClientOperation.Confirm(region.cluster().partitionOf(key), context, replicas, WAIT_MILLIS),
                outcome -> {
                    write.isEverywhere =
                            isLinked && outcome instanceof Outcome.Counted counted && counted.number() >= replicas;
                    verdicts.add(write.isEverywhere ? "links.waits" : "links.timeouts", 1);
                });
    }

    /// Continues a session in another region, as `KV.SESSION BEGIN` does. Each node there then reads its write from one
    /// replica.
    private void move(CausalSession session, Item item, SimRegion region) {
        int majority = Quorums.majorityOf(ScriptedCluster.REPLICAS);
        Consumer<Outcome> check = outcome -> {
            if (outcome instanceof Outcome.Read(var object) && item.changes.isEmpty()) {
                verdicts.add("links.sessions", 1);
                require(shows(object, item), "a session has lost " + item + " in " + region.name());
            }
        };
        Runnable read = () -> IntStream.range(0, region.cluster().size())
                .forEach(node -> region.submit(node, session.bind(new ClientOperation.Get(item.key, 1)), check));
        List<ClientOperation.Confirm> arrivals = session.arrivals(_ -> majority, WAIT_MILLIS);
        if (arrivals.isEmpty()) {
            read.run();
        }
        arrivals.forEach(arrival -> submit(region, arrival, outcome -> {
            if (outcome instanceof Outcome.Counted counted && counted.number() >= majority) {
                read.run();
            }
        }));
    }

    private void change(Item item, SimRegion region) {
        Mutation mutation = switch (item.kind) {
            case STRING -> new Mutation.Delete();
            case EXPIRING -> new Mutation.Expire(Lifetime.ENDLESS);
            case MEMBER -> new RemoveElements(KeyType.SET, List.of(item.value));
            case LIST_ITEM, INCREMENT -> null;
        };
        if (mutation == null) {
            return;
        }
        Write write = new Write(region);
        item.changes.add(write);
        // A write that is still under way may replace the change with its second event.
        boolean followsCreation = item.creation.isAcknowledged;
        submit(region, put(item.key, mutation), outcome -> {
            write.reply = (outcome instanceof Outcome.Written written ? "existed = " + written.existed() : outcome)
                    + " at " + world.nanos() / World.MILLI + " ms";
            // A change that has not found the item is concurrent with it, or comes too late.
            write.isAcknowledged = followsCreation
                    && outcome instanceof Outcome.Written written
                    && (item.kind == Kind.MEMBER ? written.number() == 1 : written.existed());
        });
    }

    private void read(Key key, SimRegion region, Consumer<@Nullable StoredObject> whenDone) {
        submit(region, new ClientOperation.Get(key, 0), outcome -> {
            if (outcome instanceof Outcome.Read(var object) && object.hasRows()) {
                submit(region, SimContent.queryOf(key, 0), rows -> whenDone.accept(SimContent.objectOf(rows)));
            } else {
                whenDone.accept(SimContent.objectOf(outcome));
            }
        });
    }

    /// Checks G2 within a region, which needs quorums that overlap.
    private void check(Item item, SimRegion region) {
        if (region.cluster().shape().isPassive() || item.kind == Kind.INCREMENT || item.kind == Kind.EXPIRING) {
            return;
        }
        boolean isRemoved = item.changes.stream().anyMatch(write -> write.isAcknowledged && write.isIn(region));
        boolean isWritten = (item.creation.isAcknowledged && item.creation.isIn(region))
                || (item.isOlderThanLinks && region.all().indexOf(region) == 1);
        read(item.key, region, object -> {
            if (object != null && (isRemoved || (isWritten && item.changes.isEmpty()))) {
                verdicts.add("links.reads", 1);
                require(
                        shows(object, item) != isRemoved,
                        region.name() + (isRemoved ? " shows the removed " : " lacks ") + item);
            }
        });
    }

    private boolean shows(StoredObject object, Item item) {
        return object.siblings().stream()
                .anyMatch(sibling -> sibling.isValue()
                        && object.expiryTimeOf(sibling) > world.wallMillis()
                        && item.value.equals(item.kind == Kind.MEMBER ? sibling.elementName() : sibling.value()));
    }

    /// Reads all keys in a region after the faults, and checks them.
    void checkAll(SimRegion region) {
        Map<Key, List<Item>> byKey = new LinkedHashMap<>();
        items.forEach(
                item -> byKey.computeIfAbsent(item.key, _ -> new ArrayList<>()).add(item));
        byKey.forEach((key, ofKey) -> checkFinal(key, ofKey, region, 10));
    }

    private void checkFinal(Key key, List<Item> ofKey, SimRegion region, int attempts) {
        read(key, region, object -> {
            if (object == null && attempts > 0) {
                checkFinal(key, ofKey, region, attempts - 1);
            } else if (object == null) {
                violations.add(region.name() + " cannot read " + key + " after the heal");
            } else if (ofKey.getFirst().kind == Kind.INCREMENT) {
                long sum = sumOf(object);
                long certain =
                        ofKey.stream().filter(item -> item.creation.isCertain()).count();
                verdicts.add("links.sums", 1);
                require(
                        sum >= certain && sum <= ofKey.size(),
                        key + " is " + sum + " in " + region.name() + ", after " + certain + " to " + ofKey.size()
                                + " increments");
            } else {
                ofKey.forEach(item -> checkFinal(item, shows(object, item), region));
            }
        });
    }

    private long sumOf(StoredObject object) {
        return object.visible(ConflictRule.SIBLINGS, world.wallMillis()).stream()
                .mapToLong(sibling -> Long.parseLong(
                        new String(Objects.requireNonNull(sibling.value()).bytes(), StandardCharsets.UTF_8)))
                .findFirst()
                .orElse(0);
    }

    private void checkFinal(Item item, boolean isShown, SimRegion region) {
        boolean expires = item.kind == Kind.EXPIRING;
        if (expires ? item.changes.isEmpty() : item.isChanged()) {
            verdicts.add("links.removals", 1);
            require(!isShown, item + " has come back in " + region.name());
        } else if (expires ? item.isChanged() : item.creation.isCertain() && item.changes.isEmpty()) {
            verdicts.add("links.survivals", 1);
            require(isShown, item + " is lost in " + region.name());
        }
    }

    private void require(boolean holds, String violation) {
        if (!holds) {
            violations.add(violation + " at " + world.nanos() / World.MILLI + " ms");
        }
    }
}
