package io.murmur.cluster.namespace;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.SizeLimit;
import io.murmur.machine.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the namespace of a key by its prefix up to the first `:`. Keys without a configured prefix belong to the
/// default namespace. A namespace applies to all numbered databases. Immutable.
public final class Namespaces implements NamespaceSource {

    private static final byte SEPARATOR = ':';

    private final Namespace defaultNamespace;
    private final List<Namespace> named;
    private final List<Namespace> all;
    private final List<byte[]> prefixes;
    private final List<Integer> groupRanges;
    private final List<Integer> homeIndexes;
    private final byte @Nullable [] reservedPrefix;
    private final int reservedIndex;
    private final String reserved;
    private final List<SizeLimit> databaseLimits;
    private final @Nullable Namespace firstReadOnly;

    /// The bounds of each namespace, in the order of [#all]. Empty unless a plan changes the rules.
    private final List<QuorumBounds> planBounds;

    private final Switches switches;
    private final @Nullable KeyMove move;
    private final @Nullable Namespaces hidden;
    private final boolean hasHiddenLeaderless;

    /// Creates the set of namespaces.
    ///
    /// @param defaultNamespace the default namespace
    /// @param named the other namespaces, with distinct names
    public Namespaces(Namespace defaultNamespace, List<Namespace> named) {
        this(
                defaultNamespace,
                named,
                IntStream.rangeClosed(0, named.size()).boxed().toList(),
                IntStream.rangeClosed(0, named.size()).boxed().toList(),
                null,
                Collections.nCopies(Key.DATABASES, SizeLimit.NONE),
                List.of());
    }

    private Namespaces(
            Namespace defaultNamespace,
            List<Namespace> named,
            List<Integer> groupRanges,
            List<Integer> homeIndexes,
            @Nullable String reserved,
            List<SizeLimit> databaseLimits,
            List<QuorumBounds> planBounds) {
        this(
                defaultNamespace,
                named,
                groupRanges,
                homeIndexes,
                reserved,
                databaseLimits,
                planBounds,
                null,
                null,
                Switches.NONE);
    }

    private Namespaces(
            Namespace defaultNamespace,
            List<Namespace> named,
            List<Integer> groupRanges,
            List<Integer> homeIndexes,
            @Nullable String reserved,
            List<SizeLimit> databaseLimits,
            List<QuorumBounds> planBounds,
            @Nullable KeyMove move,
            @Nullable Namespaces hidden,
            Switches switches) {
        this.switches = switches;
        this.move = move;
        this.hidden = hidden;
        this.hasHiddenLeaderless =
                hidden != null && hidden.all.stream().anyMatch(copy -> copy.isHidden() && copy.isLeaderless());
        this.planBounds = List.copyOf(planBounds);
        this.databaseLimits = List.copyOf(databaseLimits);
        this.groupRanges = List.copyOf(groupRanges);
        this.homeIndexes = List.copyOf(homeIndexes);
        this.reserved = reserved == null ? "" : reserved;
        this.defaultNamespace = defaultNamespace;
        this.named = List.copyOf(named);
        this.all =
                Stream.concat(Stream.of(defaultNamespace), this.named.stream()).toList();
        this.firstReadOnly =
                all.stream().filter(Namespace::isReadOnly).findFirst().orElse(null);
        // A reserved namespace that exists is found by its index. One that is being added is found by its prefix.
        this.reservedIndex = all.stream().map(Namespace::name).toList().indexOf(reserved);
        this.reservedPrefix = reserved == null || reservedIndex >= 0 ? null : prefixOf(reserved);
        this.prefixes = new ArrayList<>(named.size());
        for (Namespace namespace : this.named) {
            prefixes.add(prefixOf(namespace.name()));
        }
    }

    private static byte[] prefixOf(String name) {
        return (name + (char) SEPARATOR).getBytes(StandardCharsets.UTF_8);
    }

    /// Returns a copy for the time during which a plan changes the quorums or the number of replicas.
    ///
    /// @param reserved a namespace that is being added or removed, or changes its protocol, so that its keys
    ///     must not be used; null if there is none
    public Namespaces whileChanging(@Nullable String reserved) {
        return withPlan(reserved, Collections.nCopies(all.size(), QuorumBounds.UNKNOWN));
    }

    /// Like [#whileChanging(String)], for a plan that replaces the namespaces `before` by `after`.
    public Namespaces whileChanging(
            @Nullable String reserved, Namespaces before, int replicasBefore, Namespaces after, int replicasAfter) {
        return withPlan(
                reserved,
                all.stream()
                        .map(namespace -> Stream.concat(
                                        before.boundsOf(namespace.name(), replicasBefore),
                                        after.boundsOf(namespace.name(), replicasAfter))
                                .reduce(QuorumBounds::weakest)
                                .orElse(QuorumBounds.UNKNOWN))
                        .toList());
    }

    /// Returns a copy for the time during which a plan moves the keys of a namespace.
    ///
    /// @param planned the namespaces at the end of that plan
    public Namespaces whileMoving(KeyMove keyMove, Namespaces planned, int replicas) {
        int index = all.stream().map(Namespace::name).toList().indexOf(keyMove.namespace());
        Namespace target = planned.all.get(index);
        Namespaces copy = null;
        if (keyMove.hasLeaderlessSide() && !all.get(index).isLeaderless()) {
            copy = planned.replacing(index, target.asHiddenLeaderless(replicas), null, null);
        } else if (!keyMove.isDecided()) {
            copy = planned.replacing(index, target.asHiddenGroups(), null, null);
        }
        // The move reads only replicas, so it would miss a write that a fallback node holds.
        return replacing(
                index, keyMove.isDecided() ? all.get(index) : all.get(index).withoutSloppyQuorums(), keyMove, copy);
    }

    private Namespaces replacing(int index, Namespace namespace, @Nullable KeyMove keyMove, @Nullable Namespaces copy) {
        List<Namespace> next = new ArrayList<>(all);
        next.set(index, namespace);
        return new Namespaces(
                next.getFirst(),
                next.subList(1, next.size()),
                groupRanges,
                homeIndexes,
                null,
                databaseLimits,
                planBounds,
                keyMove,
                copy,
                switches);
    }

    /// Returns a copy that knows which moves of keys have reached their switch.
    public Namespaces afterSwitches(Switches reached) {
        return new Namespaces(
                defaultNamespace,
                named,
                groupRanges,
                homeIndexes,
                hasReserved() ? reserved : null,
                databaseLimits,
                planBounds,
                move,
                hidden,
                reached);
    }

    public Switches switches() {
        return switches;
    }

    /// Returns the move that is in progress, or null if there is none.
    public @Nullable KeyMove move() {
        return move;
    }

    /// Returns whether a key is in the namespace of a move that is not decided yet.
    public boolean isMoving(Key key) {
        return move != null && isMoving(of(key));
    }

    public boolean isMoving(Namespace namespace) {
        return move != null && !move.isDecided() && namespace.name().equals(move.namespace());
    }

    /// Returns the same namespaces with the hidden copy in place of the moving one, or null if there is no such copy.
    public @Nullable Namespaces hidden() {
        return hidden;
    }

    /// Returns whether leaderless replicas may hold keys that clients must not see.
    public boolean hasHiddenLeaderless() {
        return hasHiddenLeaderless;
    }

    /// Returns the namespaces as the leaderless coordinators and replicas see them.
    public Namespaces forLeaderless() {
        return hidden != null && hasHiddenLeaderless() ? hidden : this;
    }

    /// Returns the bounds of the namespace called `name`, if there is one.
    private Stream<QuorumBounds> boundsOf(String name, int replicas) {
        return all.stream()
                .filter(namespace -> namespace.name().equals(name))
                .map(namespace -> QuorumBounds.of(namespace, replicas));
    }

    private Namespaces withPlan(@Nullable String reserved, List<QuorumBounds> bounds) {
        return new Namespaces(defaultNamespace, named, groupRanges, homeIndexes, reserved, databaseLimits, bounds);
    }

    private boolean isChanging() {
        return !planBounds.isEmpty();
    }

    /// Returns a copy with other numbers for the Raft groups.
    ///
    /// @param ranges the range of each namespace (see [#groupRangeAt]), in the order of [#all]
    /// @param homes the home index of each namespace (see [#homeIndexAt]), in the same order
    public Namespaces withGroupNumbers(List<Integer> ranges, List<Integer> homes) {
        return new Namespaces(defaultNamespace, named, ranges, homes, null, databaseLimits, List.of());
    }

    /// Returns a copy with other limits for the numbered databases.
    ///
    /// @param limits the limit of each database, in the order of their numbers
    public Namespaces withDatabaseLimits(List<SizeLimit> limits) {
        return new Namespaces(
                defaultNamespace, named, groupRanges, homeIndexes, hasReserved() ? reserved : null, limits, planBounds);
    }

    /// Returns which keys of a namespace in a database may be evicted, by either of their limits.
    public Evictable evictable(Namespace namespace, int database) {
        Evictable byNamespace = namespace.limit().evictableIn(namespace.limit());
        Evictable byDatabase = limitOfDatabase(database).evictableIn(namespace.limit());
        return byNamespace.compareTo(byDatabase) >= 0 ? byNamespace : byDatabase;
    }

    /// Returns the size limits of the numbered databases, in the order of their numbers.
    public List<SizeLimit> databaseLimits() {
        return databaseLimits;
    }

    /// Returns the size limit of a numbered database, which covers its keys in all namespaces.
    public SizeLimit limitOfDatabase(int database) {
        return databaseLimits.get(database);
    }

    /// Returns the range of numbers for the Raft groups of the namespace at the index `index` of [#all]. The range
    /// equals the index until a protocol changes or a namespace is removed. A range is never reused, so new groups
    /// cannot find the logs and rows of earlier ones.
    public int groupRangeAt(int index) {
        return groupRanges.get(index);
    }

    /// Returns the number that selects the home partition of the namespace at the index `index` of [#all], if it has
    /// a single group. Unlike the index, it stays the same when another namespace is removed.
    public int homeIndexAt(int index) {
        return homeIndexes.get(index);
    }

    @Override
    public Namespaces current() {
        return this;
    }

    /// Returns whether a namespace is reserved, so that its keys must not be used at the moment.
    public boolean hasReserved() {
        return !reserved.isEmpty();
    }

    /// Returns the name of the namespace whose keys must not be used, or an empty string if there is none.
    public String reserved() {
        return reserved;
    }

    /// Returns whether a key belongs to a namespace that is being added or removed, or changes its protocol.
    public boolean isReserved(Key key) {
        return reservedPrefix != null
                ? hasPrefix(key, reservedPrefix)
                : reservedIndex >= 0 && indexOf(key) == reservedIndex;
    }

    /// Returns the smallest W with which a write may have been acknowledged, unless its client asked for a smaller
    /// one.
    private int writeQuorumMin() {
        // While a plan changes the quorums, the earlier ones are not known here, so assume the smallest.
        return isChanging()
                ? 1
                : all.stream().mapToInt(Namespace::writeQuorum).min().orElse(1);
    }

    /// Returns how many replicas are certain to hold an acknowledged write of `key`, unless its client asked for a
    /// smaller W. While a plan raises W, new writes use the greater value, but earlier ones have not reached it.
    public int holdersOf(Key key) {
        return isChanging() ? planBounds.get(indexOf(key)).holders() : of(key).writeQuorum();
    }

    /// Returns how many replicas the lookup of a retried write must ask while a plan changes the rules, and
    /// otherwise 0.
    public int witnessesDuringPlan(Key key, int replicas) {
        return isChanging() ? planBounds.get(indexOf(key)).witnesses(replicas) : 0;
    }

    /// Returns the smaller of [#writeQuorumMin] and the smallest R.
    public int quorumMin() {
        return Math.min(
                writeQuorumMin(),
                all.stream().mapToInt(Namespace::readQuorum).min().orElse(1));
    }

    /// Returns the smallest quorum that the sources of a refill must intersect. That is the smallest W or a lower
    /// R, because an operation that was read may be known to only R replicas. R = 1 does not count, because the
    /// refilled replica itself may have been that one.
    public int refillQuorum() {
        return all.stream()
                .mapToInt(Namespace::readQuorum)
                .filter(quorum -> quorum > 1)
                .reduce(writeQuorumMin(), Math::min);
    }

    /// Returns from how many of a partition's replicas a node must copy the operation ids, to cover every operation
    /// that was acknowledged or read in the namespace at the index `index` of [#all].
    public int operationSourcesAt(int index, int replicas) {
        return (isChanging() ? planBounds.get(index) : QuorumBounds.of(all.get(index), replicas)).sources(replicas);
    }

    /// Returns the first namespace with `access = read-only`, or null if there is none.
    public @Nullable Namespace firstReadOnly() {
        return firstReadOnly;
    }

    public Namespace defaultNamespace() {
        return defaultNamespace;
    }

    public List<Namespace> named() {
        return named;
    }

    /// Returns whether any namespace uses sloppy quorums.
    public boolean hasSloppyNamespace() {
        return defaultNamespace.sloppy() || named.stream().anyMatch(Namespace::sloppy);
    }

    /// Returns the largest write quorum of all sloppy namespaces, or 0 if there is none.
    public int sloppyWriteQuorumMax() {
        int max = defaultNamespace.sloppy() ? defaultNamespace.writeQuorum() : 0;
        for (Namespace namespace : named) {
            max = Math.max(max, namespace.sloppy() ? namespace.writeQuorum() : 0);
        }
        return max;
    }

    /// Returns the largest read quorum of all namespaces.
    public int readQuorumMax() {
        int max = defaultNamespace.readQuorum();
        for (Namespace namespace : named) {
            max = Math.max(max, namespace.readQuorum());
        }
        return max;
    }

    /// Returns all namespaces in a fixed order, with the default namespace first.
    public List<Namespace> all() {
        return all;
    }

    @Override
    public Namespace of(Key key) {
        return all.get(indexOf(key));
    }

    /// Returns the index of the key's namespace in [#all].
    public int indexOf(Key key) {
        Key owner = key.owner();
        for (int i = 0; i < prefixes.size(); i++) {
            if (hasPrefix(owner, prefixes.get(i))) {
                // Index 0 is the default namespace, which has no prefix.
                return i + 1;
            }
        }
        return 0;
    }

    /// Returns the index in [#all] of the namespace that runs scripts without keys, or -1 if none uses `raft`.
    public int indexOfFirstRaft() {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).kind() instanceof NamespaceKind.Raft) {
                return i;
            }
        }
        return -1;
    }

    private static boolean hasPrefix(Key key, byte[] prefix) {
        byte[] bytes = key.bytes();
        // The name of a key starts after the bytes that encode its numbered database.
        int prefixEnd = key.nameOffset() + prefix.length;
        return bytes.length >= prefixEnd && Arrays.equals(bytes, key.nameOffset(), prefixEnd, prefix, 0, prefix.length);
    }
}
