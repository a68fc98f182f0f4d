package io.murmur.leaderless.execution;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.engine.Engine;
import io.murmur.engine.keys.Contents;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.EffectLog;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.NameTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Shows leaderless keys to the engine. Use one instance per workspace.
///
/// The engine asks for one row at a time, and only for rows that a command needs. A key is a single row that is
/// built from its object, or the local tree of a large collection.
public final class VisibleKeys implements StoredKeys {

    /// The commands whose replies depend only on the elements that their arguments name.
    private static final NameTable<Boolean> READS_OF_NAMED_ELEMENTS = new NameTable<>(16);

    /// The index of the first argument after the key.
    private static final int NAMES_INDEX = 2;

    /// The memory that a workspace may use in addition to a few copies of its keys.
    private static final long SPARE_BYTES = 16 << 20;

    private static final int COPIES_MAX = 4;

    static {
        for (String name :
                "HGET HMGET HEXISTS HSTRLEN HTTL HPTTL HEXPIRETIME HPEXPIRETIME SISMEMBER SMISMEMBER ZSCORE ZMSCORE GEOPOS GEODIST GEOHASH"
                        .split(" ", -1)) {
            READS_OF_NAMED_ELEMENTS.put(name, Boolean.TRUE);
        }
    }

    /// Provides the objects.
    public interface Source {

        boolean mayAccess(Key key);

        StoredObject objectOf(Key key);

        Namespace namespaceOf(Key key);

        /// Returns the elements of a large collection, and null for any other key.
        default @Nullable StoredKeys treeOf(Key key) {
            return null;
        }

        /// Returns the content of any other key, or null if it does not exist.
        default @Nullable KeyContent contentOf(Key key, long wallMillis, Predicate<Value> isSelected) {
            return KeyContent.of(objectOf(key), namespaceOf(key).conflict(), wallMillis, isSelected);
        }

        /// See [StoredKeys#checkTime].
        void checkTime();

        /// Returns a hidden row, or null if there is none.
        default @Nullable Item hiddenRow(Key key) {
            return null;
        }
    }

    private final Source source;
    private final long wallMillis;
    private final EffectLog effects;
    private final Predicate<Value> isSelected;
    private final Map<Key, Optional<Item>> rows = new TreeMap<>();
    private final OpenTrees openTrees = new OpenTrees();

    /// The keys of the large collections. Each collection numbers its own pages, so its hidden rows form a separate
    /// group. The number of that group is the key's index in this list.
    private final List<Key> treeOwners = new ArrayList<>(1);

    /// @param commands the commands that the workspace will execute
    public VisibleKeys(Source source, List<Request> commands, long wallMillis, EffectLog effects) {
        this.source = source;
        this.wallMillis = wallMillis;
        this.effects = effects;
        this.isSelected = commands.size() == 1 ? elementsNeededBy(commands.getFirst()) : _ -> true;
    }

    private static Predicate<Value> elementsNeededBy(Request command) {
        if (READS_OF_NAMED_ELEMENTS.get(command.bytesAt(0)) == null) {
            return _ -> true;
        } else if (command.size() == NAMES_INDEX + 1) {
            return Value.ofOwned(command.bytesAt(NAMES_INDEX))::equals;
        }
        Set<Value> names = new TreeSet<>();
        for (int i = NAMES_INDEX; i < command.size(); i++) {
            names.add(Value.ofOwned(command.bytesAt(i)));
        }
        return names::contains;
    }

    /// Returns the memory limit of a workspace on these objects. Any object can be read and changed as a whole.
    public static long bytesMaxFor(Collection<StoredObject> objects, int valueBytesMax) {
        long bytes = SPARE_BYTES + valueBytesMax;
        for (StoredObject object : objects) {
            bytes += COPIES_MAX * object.encodedBytesMin()
                    + (object.hasRows() ? Math.min(object.bytesWithRows(), SPARE_BYTES) : 0);
        }
        return bytes;
    }

    /// Executes one command, or the commands of a transaction. The members of a set are sorted by their bytes in the
    /// reply, as in all releases.
    ///
    /// @throws Aborted if the commands exceed a limit
    /// @throws CommandDefect if a command throws an unexpected exception
    public static Reply execute(
            Engine engine, List<Request> commands, boolean isTransaction, Workspace workspace, Client client) {
        if (!isTransaction) {
            return inMemberOrder(engine.runOrAbortIfUnknown(commands.getFirst(), workspace, client));
        }
        Reply reply = engine.runAll(commands, workspace, client);
        return reply instanceof Reply.Array(var replies)
                ? new Reply.Array(
                        replies.stream().map(VisibleKeys::inMemberOrder).toList())
                : reply;
    }

    private static Reply inMemberOrder(Reply reply) {
        if (!(reply instanceof Reply.Set(var members)) || !members.stream().allMatch(Reply.Bulk.class::isInstance)) {
            return reply;
        }
        List<Reply> sorted = new ArrayList<>(members);
        sorted.sort((left, right) -> Arrays.compareUnsigned(((Reply.Bulk) left).bytes(), ((Reply.Bulk) right).bytes()));
        return new Reply.Set(sorted);
    }

    @Override
    public @Nullable Item find(Key key) {
        int group = HiddenKeys.groupOfForeign(key);
        if (group >= 0) {
            return Objects.requireNonNull(source.treeOf(treeOwners.get(group))).find(HiddenKeys.rowOfForeign(key));
        }
        return HiddenKeys.isHidden(key)
                ? source.hiddenRow(key)
                : rows.computeIfAbsent(key, this::buildRow).orElse(null);
    }

    private Optional<Item> buildRow(Key key) {
        StoredKeys tree = source.treeOf(key);
        if (tree != null) {
            StoredObject head = source.objectOf(key);

            return Optional.ofNullable(tree.find(key))
                    .filter(root -> !root.hasEndedAt(wallMillis))
                    .map(root -> root.withExpiry(
                            head.expiryTimeAt(source.namespaceOf(key).conflict(), wallMillis)));
        }
        return Optional.ofNullable(source.contentOf(key, wallMillis, isSelected))
                .map(visible -> Contents.itemOf(
                        visible.content(), visible.expiry() == Lifetime.PLAIN ? Item.NEVER : visible.expiry()));
    }

    @Override
    public Key inGroupOf(Key owner, Key hidden) {
        if (!treeOwners.contains(owner) && source.treeOf(owner) != null) {
            treeOwners.add(owner);
        }
        int group = treeOwners.indexOf(owner);
        return group < 0 ? hidden : HiddenKeys.foreign(group, hidden);
    }

    @Override
    public boolean mayRemoveFields() {
        return false;
    }

    @Override
    public boolean mayHavePages(Key key) {
        return false;
    }

    @Override
    public boolean mayAccess(Key key, CommandEnvironment environment) {
        return source.mayAccess(key);
    }

    @Override
    public OpenTrees openTrees() {
        return openTrees;
    }

    @Override
    public void checkTime() {
        source.checkTime();
    }

    @Override
    public String protocol() {
        return "active or passive";
    }

    @Override
    public EffectLog effects() {
        return effects;
    }
}
