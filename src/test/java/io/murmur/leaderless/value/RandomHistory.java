package io.murmur.leaderless.value;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.value.type.collection.CountedElement;
import io.murmur.leaderless.value.type.collection.ElementSum;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAddition;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// One key at three replicas through a random history: writes and deletes with contexts of all kinds, merges,
/// and replicas that lose their state and continue with a new actor. For each state the history also keeps the
/// set of events that it must reflect.
public final class RandomHistory {

    /// A state that a replica has had.
    ///
    /// @param known each single event that its context covers
    public record Reached(StoredObject object, TreeSet<Dot> known) {
        static final Reached ABSENT = new Reached(StoredObject.ABSENT, new TreeSet<>());
    }

    /// The state of a replica before and after a write.
    public record Written(StoredObject before, StoredObject after) {}

    private static final int REPLICAS = 3;

    private final Random random;
    private final ObjectMerge merge = new ObjectMerge(Safeguards.ALL);
    private final List<Reached> reached = new ArrayList<>(List.of(Reached.ABSENT));
    private final List<Written> writes = new ArrayList<>();
    private final List<Reached> replicas = new ArrayList<>();
    private final List<ActorId> actors = new ArrayList<>();
    private final TreeMap<ActorId, Long> counters = new TreeMap<>();
    private final TreeMap<Dot, TreeSet<Dot>> knownBy = new TreeMap<>();
    private final TreeSet<Dot> expiries = new TreeSet<>();
    private final TreeMap<Dot, BigDecimal> increments = new TreeMap<>();
    private final TreeMap<Dot, String> lifetimes = new TreeMap<>();
    private final TreeMap<Dot, String> elements = new TreeMap<>();
    private final TreeSet<Dot> deletes = new TreeSet<>();
    private final TreeSet<Dot> additions = new TreeSet<>();
    private long incarnations;

    /// Runs `steps` random steps.
    public RandomHistory(long seed, int steps) {
        this.random = new Random(seed);
        for (int replica = 0; replica < REPLICAS; replica++) {
            replicas.add(Reached.ABSENT);
            actors.add(newActor(replica));
        }
        for (int step = 0; step < steps; step++) {
            step(random.nextInt(REPLICAS));
        }
    }

    private ActorId newActor(int replica) {
        return new ActorId(new NodeId(replica + 1), ++incarnations);
    }

    private void step(int replica) {
        switch (random.nextInt(24)) {
            case 0, 1, 2 -> write(replica, replicas.get(replica));
            case 3, 4 -> write(replica, anyReached());
            case 5 -> write(replica, mergeReached(anyReached(), anyReached()));
            case 6 -> write(replica, Reached.ABSENT);
            case 7, 8 -> become(replica, mergeReached(replicas.get(replica), anyReached()));
            case 9, 10 -> expire(replica);
            case 11, 12 -> add(replica);
            case 13, 14, 15 -> change(replica);
            case 16, 17 -> addToHyperLogLog(replica);
            case 18, 19, 20 -> addToElement(replica);
            case 21, 22 -> expireField(replica);
            default -> {
                if (random.nextInt(4) == 0) {
                    become(replica, anyReached());
                    actors.set(replica, newActor(replica));
                }
            }
        }
    }

    /// A write at `replica` by a client whose context is that of `reader`.
    private void write(int replica, Reached reader) {
        Reached current = replicas.get(replica);
        ActorId actor = actors.get(replica);
        Dot dot = new Dot(actor, counters.merge(actor, 1L, Long::sum));
        OperationId operation = new OperationId(1 + random.nextInt(3), random.nextInt(8));
        Value value = value();
        Expiry expiry = value != null && random.nextInt(3) == 0 ? Expiry.at(1 + random.nextInt(9)) : null;
        Sibling written = new Sibling(dot, random.nextInt(4), operation, value, expiry);
        if (written.isDelete()) {
            deletes.add(dot);
        }
        knownBy.put(dot, reader.known());
        TreeSet<Dot> known = new TreeSet<>(current.known());
        known.addAll(reader.known());
        known.add(dot);
        create(
                replica,
                new Reached(merge.write(current.object(), reader.object().past(), written), known));
    }

    /// A change of the expiry at `replica`. It supersedes the expiries known there, and nothing else.
    private void expire(int replica) {
        Reached current = replicas.get(replica);
        ActorId actor = actors.get(replica);
        Dot dot = new Dot(actor, counters.merge(actor, 1L, Long::sum));
        long atMillis = 1L + random.nextInt(9);
        Expiry.View view = random.nextBoolean()
                ? null
                : new Expiry.View(random.nextInt(9), atMillis + random.nextInt(3), List.of());
        Expiry expiry = new Expiry(atMillis, random.nextInt(9), current.object().context(), view);
        OperationId operation = new OperationId(1 + random.nextInt(3), random.nextInt(8));
        TreeSet<Dot> superseded = new TreeSet<>(current.known());
        superseded.retainAll(expiries);
        knownBy.put(dot, superseded);
        expiries.add(dot);
        TreeSet<Dot> known = new TreeSet<>(current.known());
        known.add(dot);
        Sibling written = new Sibling(dot, random.nextInt(4), operation, null, expiry);
        create(
                replica,
                new Reached(merge.applyElementChange(current.object(), Sibling::isExpiry, List.of(written)), known));
    }

    /// An increment at `replica`. It supersedes the previous increment of the same actor, and nothing else.
    private void add(int replica) {
        Reached current = replicas.get(replica);
        ActorId actor = actors.get(replica);
        Dot dot = new Dot(actor, counters.merge(actor, 1L, Long::sum));
        TreeSet<Dot> superseded = new TreeSet<>(current.known());
        superseded.removeIf(known -> !increments.containsKey(known)
                || elements.containsKey(known)
                || !known.actor().equals(actor));
        knownBy.put(dot, superseded);
        BigDecimal added = increment();
        increments.put(dot, added);
        TreeSet<Dot> known = new TreeSet<>(current.known());
        known.add(dot);
        OperationId operation = new OperationId(1 + random.nextInt(3), random.nextInt(8));
        Expiry expiry = random.nextInt(3) == 0 ? Expiry.at(1 + random.nextInt(9)) : null;
        RunningTotal before = amountOf(current.object(), actor);
        Amount amount = amountAfter(before, added, dot, random.nextInt(9));
        Sibling written = new Sibling(dot, random.nextInt(4), operation, null, expiry, amount);
        StoredObject after = merge.applyElementChange(
                current.object(),
                sibling -> sibling.isWrittenBy(actor) && sibling.keyTotal() != null,
                List.of(written));
        create(replica, new Reached(after, known));
    }

    /// A write of one or two elements at `replica`, or their removal. It supersedes the deletes, the removals
    /// and the writes of the same elements that are known there, and nothing else.
    private void change(int replica) {
        Reached current = replicas.get(replica);
        ActorId actor = actors.get(replica);
        TreeSet<String> names = new TreeSet<>(List.of("x", "y", "z").subList(random.nextInt(2), 2 + random.nextInt(2)));
        boolean removes = random.nextInt(3) == 0;
        TreeSet<Dot> superseded = new TreeSet<>(current.known());
        superseded.removeIf(known -> !deletes.contains(known) && !names.contains(elements.getOrDefault(known, "")));
        OperationId operation = new OperationId(1 + random.nextInt(3), random.nextInt(8));
        Value value = Value.of("v" + random.nextInt(3));
        TreeSet<Dot> known = new TreeSet<>(current.known());
        List<Sibling> written = new ArrayList<>();
        for (String name : removes ? List.of("") : names) {
            Dot dot = new Dot(actor, counters.merge(actor, 1L, Long::sum));
            Element element = new Element(KeyType.HASH, removes ? null : Value.of(name));
            written.add(new Sibling(dot, random.nextInt(4), operation, removes ? null : value, null, element));
            if (removes) {
                deletes.add(dot);
            } else {
                elements.put(dot, name);
            }
            knownBy.put(dot, superseded);
            known.add(dot);
        }
        TreeSet<Dot> gone = superseded;
        create(
                replica,
                new Reached(
                        merge.applyElementChange(current.object(), sibling -> gone.contains(sibling.dot()), written),
                        known));
    }

    /// An increment of an element at `replica`. It supersedes the previous one of the same actor, and nothing
    /// else.
    private void addToElement(int replica) {
        Reached current = replicas.get(replica);
        ActorId actor = actors.get(replica);
        Dot dot = new Dot(actor, counters.merge(actor, 1L, Long::sum));
        String name = List.of("x", "y", "z").get(random.nextInt(3));
        Element element = new Element(KeyType.HASH, Value.of(name));
        TreeSet<Dot> superseded = new TreeSet<>(current.known());
        superseded.removeIf(known ->
                !increments.containsKey(known) || !known.actor().equals(actor) || !name.equals(elements.get(known)));
        knownBy.put(dot, superseded);
        BigDecimal added = increment();
        increments.put(dot, added);
        elements.put(dot, name);
        TreeSet<Dot> known = new TreeSet<>(current.known());
        known.add(dot);
        RunningTotal before = ElementSum.currentTotalOf(current.object(), element, actor, Long.MIN_VALUE);
        Amount amount = amountAfter(before, added, dot, 0);
        long inheritedExpiry = random.nextInt(3) == 0 ? 1 + random.nextInt(9) : Expiry.NEVER;
        OperationId operation = new OperationId(1 + random.nextInt(3), random.nextInt(8));
        Sibling written = new Sibling(
                dot, random.nextInt(4), operation, null, null, new CountedElement(element, amount, inheritedExpiry));
        StoredObject after = merge.applyElementChange(
                current.object(),
                sibling -> sibling.isWrittenBy(actor)
                        && sibling.elementTotal() != null
                        && element.equals(sibling.element()),
                List.of(written));
        create(replica, new Reached(after, known));
    }

    /// Returns a whole number, or a number with up to two decimal places.
    private BigDecimal increment() {
        return BigDecimal.valueOf(random.nextInt(9) - 4L, random.nextBoolean() ? 0 : 1 + random.nextInt(2));
    }

    private static Amount amountAfter(@Nullable RunningTotal before, BigDecimal added, Dot dot, long wallMillis) {
        return added.scale() == 0
                ? Amount.afterIncrement(before, added.longValueExact(), dot, wallMillis)
                : Amount.afterIncrement(before, 0, dot, wallMillis).plusFraction(added);
    }

    /// A change of a field's expiry at `replica`. It supersedes the lifetimes of that field that are known there, and
    /// nothing else.
    private void expireField(int replica) {
        Reached current = replicas.get(replica);
        ActorId actor = actors.get(replica);
        Dot dot = new Dot(actor, counters.merge(actor, 1L, Long::sum));
        String name = List.of("x", "y", "z").get(random.nextInt(3));
        TreeSet<Dot> superseded = new TreeSet<>(current.known());
        superseded.removeIf(known -> !name.equals(lifetimes.get(known)));
        knownBy.put(dot, superseded);
        lifetimes.put(dot, name);
        TreeSet<Dot> known = new TreeSet<>(current.known());
        known.add(dot);
        long atMillis = random.nextInt(4) == 0 ? Expiry.NEVER : 1 + random.nextInt(9);
        var lifetime = new FieldLifetime(
                Value.of(name), atMillis, random.nextInt(9), current.object().context());
        OperationId operation = new OperationId(1 + random.nextInt(3), random.nextInt(8));
        Sibling written = new Sibling(dot, random.nextInt(4), operation, null, null, lifetime);
        StoredObject after = merge.applyElementChange(
                current.object(), sibling -> superseded.contains(sibling.dot()), List.of(written));
        create(replica, new Reached(after, known));
    }

    /// An addition to a HyperLogLog at `replica`. It supersedes nothing, or all additions known there.
    private void addToHyperLogLog(int replica) {
        Reached current = replicas.get(replica);
        ActorId actor = actors.get(replica);
        Dot dot = new Dot(actor, counters.merge(actor, 1L, Long::sum));
        boolean replacesKnown = random.nextBoolean();
        TreeSet<Dot> superseded = new TreeSet<>(current.known());
        superseded.removeIf(known -> !replacesKnown || !additions.contains(known));
        additions.add(dot);
        knownBy.put(dot, superseded);
        TreeSet<Dot> known = new TreeSet<>(current.known());
        known.add(dot);
        HyperLogLog added = HyperLogLog.ofElements(List.of(new byte[] {(byte) random.nextInt(5)}));
        HyperLogLog seen = HyperLogLog.union(List.of(added, HyperLogLogAddition.in(current.object(), Long.MIN_VALUE)));
        OperationId operation = new OperationId(1 + random.nextInt(3), random.nextInt(8));
        Sibling written = new Sibling(
                dot, random.nextInt(4), operation, null, null, new HyperLogLogAddition(replacesKnown ? seen : added));
        create(
                replica,
                new Reached(
                        merge.applyElementChange(
                                current.object(),
                                sibling -> replacesKnown && sibling.part() instanceof HyperLogLogAddition,
                                List.of(written)),
                        known));
    }

    private static @Nullable RunningTotal amountOf(StoredObject object, ActorId actor) {
        return object.siblings().stream()
                .filter(sibling -> sibling.dot().actor().equals(actor))
                .map(Sibling::keyTotal)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private @Nullable Value value() {
        return random.nextInt(4) == 0 ? null : Value.of("v" + random.nextInt(5));
    }

    private Reached mergeReached(Reached left, Reached right) {
        TreeSet<Dot> known = new TreeSet<>(left.known());
        known.addAll(right.known());
        return new Reached(merge.merge(left.object(), right.object()), known);
    }

    private void create(int replica, Reached state) {
        writes.add(new Written(replicas.get(replica).object(), state.object()));
        become(replica, state);
    }

    private void become(int replica, Reached state) {
        replicas.set(replica, state);
        reached.add(state);
    }

    /// Returns a random state of this history.
    public Reached anyReached() {
        return reached.get(random.nextInt(reached.size()));
    }

    public List<Reached> reached() {
        return reached;
    }

    public List<Written> writes() {
        return writes;
    }

    /// The events that must be alive in a state that knows `known`. An event is superseded if another known
    /// event was written with a context that covers it.
    List<Dot> alive(Set<Dot> known) {
        TreeSet<Dot> alive = new TreeSet<>(known);
        for (Dot dot : known) {
            alive.removeAll(knownBy.getOrDefault(dot, new TreeSet<>()));
        }
        return List.copyOf(alive);
    }

    /// The sum that a state that knows `known` must show. An increment counts unless a known write had it in
    /// its context.
    ///
    /// @param element of which element; null for the key itself
    BigDecimal sum(Set<Dot> known, @Nullable String element) {
        BigDecimal sum = BigDecimal.ZERO;
        for (Dot dot : known) {
            if (!Objects.equals(element, elements.get(dot))) {
                continue;
            }
            boolean isOver = known.stream()
                    .anyMatch(later -> !increments.containsKey(later)
                            && knownBy.getOrDefault(later, new TreeSet<>()).contains(dot));
            sum = isOver ? sum : sum.add(increments.getOrDefault(dot, BigDecimal.ZERO));
        }
        return sum.stripTrailingZeros();
    }

    /// The context that covers exactly `known`.
    static VersionVector contextOf(Set<Dot> known) {
        VersionVector context = VersionVector.EMPTY;
        for (Dot dot : known) {
            context = context.with(dot);
        }
        return context;
    }
}
