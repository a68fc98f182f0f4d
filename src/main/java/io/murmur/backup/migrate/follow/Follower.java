package io.murmur.backup.migrate.follow;

import io.murmur.access.Users;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.migrate.source.ReplicationLink;
import io.murmur.backup.migrate.source.SourceKeys;
import io.murmur.tool.redis.Words;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/// Applies the changes of one Redis server to the cluster. Not thread-safe. A change takes one of two ways:
///
/// - It is *repeated*: many commands form one transaction, which `KV.ONCE` executes exactly once.
/// - Its keys become *stale*, and are *copied* from Redis later. Each copy comes with its replication offsets, so the
///   changes that it includes are skipped, and all later ones are applied. A change that Redis made while the key
///   was being read makes the key stale again.
///
/// A change is copied if it cannot be repeated, fails, uses a stale key, or finds a key missing that may have expired
/// here before the change arrived. So keys keep their true expiry times, and yet none is lost to a late renewal.
public final class Follower {

    private static final int BATCH_CHANGES = 1_000;
    private static final int BATCH_BYTES = 1 << 20;
    private static final int COPIES_AT_ONCE = 1_000;
    /// A key of up to 100 bytes takes less in the two tables.
    private static final int STALE_KEY_HEAP_BYTES = 512;

    /// A change that is to be repeated.
    ///
    /// @param guarded those of its keys that must exist
    private record Step(Change change, List<Key> guarded) {}

    private final ReplicationLink link;
    private final ChangeStream stream;
    private final SourceKeys source;
    private final Destination destination;
    private final boolean isOnlySource;
    private final SequencedSet<Key> stale = new LinkedHashSet<>();
    private final Map<Key, SourceKeys.Offsets> copiedAt = new HashMap<>();
    private final Map<TargetNamespace, List<Step>> batch = new LinkedHashMap<>();
    private long changes;
    private long writes;

    /// @param database in which the stream begins
    /// @param isOnlySource whether no other server has keys that are imported
    public Follower(ReplicationLink link, int database, Destination destination, boolean isOnlySource)
            throws CommandFailed, InterruptedException, IOException {
        this.link = link;
        this.stream = new ChangeStream(link, database, Users.readCommands(), destination);
        this.source = new SourceKeys(link.server());
        this.destination = destination;
        this.isOnlySource = isOnlySource;
    }

    /// Does a limited amount of work, and returns whether there was any.
    boolean step() throws CommandFailed, InterruptedException {
        link.requireAlive();
        long from = link.position();
        long until = Math.min(link.received(), from + BATCH_BYTES);
        for (int i = 0; i < BATCH_CHANGES && link.position() < until; i++) {
            Change change = stream.next();
            if (change != null) {
                take(change);
            }
        }
        repeatBatch();
        boolean hasWorked = link.position() > from || !stale.isEmpty();
        // While the stream is far behind, a copy would only have to be remembered for longer.
        if (link.received() - link.position() < BATCH_BYTES) {
            copiedAt.values().removeIf(offsets -> offsets.after() <= link.position());
            copyStale();
        }
        if (stale.size() + copiedAt.size() > Runtime.getRuntime().maxMemory() / STALE_KEY_HEAP_BYTES) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    link.server() + " changes more keys than this import can remember; reduce its writes, or raise"
                            + " MURMUR_HEAP_MAX");
        }
        return hasWorked;
    }

    private void take(Change change) throws CommandFailed, InterruptedException {
        changes++;
        writes += change.mayBeExpiry() ? 0 : 1;
        if (change.keys().isEmpty()) {
            flush(change);
            return;
        }
        if (change.keys().stream().anyMatch(this::mayBeInCopy) || !canRepeat(change)) {
            stale.addAll(change.keys().stream().filter(key -> !isInCopy(key)).toList());
            return;
        }
        KeyFilter mayBeMissing = destination.mayBeMissing();
        List<Key> guarded = change.overwrites()
                ? List.of()
                : change.keys().stream().filter(mayBeMissing::mayContain).toList();
        // RENAME passes an expiry time on.
        if (change.maySetExpiry() || !guarded.isEmpty()) {
            change.keys().forEach(mayBeMissing::add);
        }
        batch.computeIfAbsent(namespaceOf(change.keys().getFirst()), _ -> new ArrayList<>())
                .add(new Step(change, guarded));
    }

    /// Whether the last copy of the key includes the change that was just read.
    private boolean isInCopy(Key key) {
        SourceKeys.Offsets copy = copiedAt.get(key);
        return copy != null && link.position() <= copy.before();
    }

    private boolean mayBeInCopy(Key key) {
        SourceKeys.Offsets copy = copiedAt.get(key);
        return copy != null && link.position() <= copy.after();
    }

    private TargetNamespace namespaceOf(Key key) {
        return destination.cluster().namespaceOf(key);
    }

    private boolean canRepeat(Change change) throws CommandFailed, InterruptedException {
        TargetNamespace namespace = namespaceOf(change.keys().getFirst());
        for (Key key : change.keys()) {
            if (stale.contains(key) || !namespaceOf(key).equals(namespace) || !destination.takesCommands(key)) {
                return false;
            }
        }
        return change.isRepeatable()
                && change.request().weight() <= destination.cluster().valueBytesMax();
    }

    /// A flush must not delete keys that came from elsewhere.
    private void flush(Change change) throws CommandFailed, InterruptedException {
        if (!isOnlySource || !destination.wasEmpty()) {
            throw stream.cannotFollow(change.name());
        }
        repeatBatch();
        boolean isAll = change.name().equals("FLUSHALL");
        if (isAll || change.database() < destination.cluster().databases()) {
            destination.session().require(isAll ? 0 : change.database(), change.name());
        }
        stale.addAll(copiedAt.keySet());
        copiedAt.clear();
    }

    private void repeatBatch() throws CommandFailed, InterruptedException {
        for (List<Step> steps : batch.values()) {
            List<TargetCommand> commands = new ArrayList<>();
            for (Step step : steps) {
                step.guarded().forEach(key -> commands.add(TargetCommand.on(key, "EXISTS")));
                commands.add(new TargetCommand(
                        step.change().database(), step.change().request()));
            }
            judge(steps, Words.elements(destination.session().transaction(commands)));
        }
        batch.clear();
    }

    /// @param replies none if the transaction has failed
    private void judge(List<Step> steps, List<Reply> replies) {
        int at = 0;
        for (Step step : steps) {
            int own = at + step.guarded().size();
            boolean isRight = !replies.isEmpty()
                    && !(replies.get(own) instanceof Reply.Failure)
                    && replies.subList(at, own).stream().allMatch(exists -> Words.number(exists, 0) == 1)
                    && step.change().keys().stream().noneMatch(stale::contains);
            if (!isRight) {
                stale.addAll(step.change().keys());
            }
            at = own + 1;
        }
    }

    private void copyStale() throws CommandFailed, InterruptedException {
        if (stale.isEmpty()) {
            return;
        }
        List<Key> keys = stale.stream().limit(COPIES_AT_ONCE).toList();
        keys.forEach(stale::remove);
        long received = link.received();
        source.read(keys, true, copies -> {
            link.requireContinuous(copies.getFirst().offsets().before(), received);
            destination.store(copies);
            copies.forEach(copy -> copiedAt.put(copy.key(), copy.offsets()));
        });
    }

    /// The offset behind the last change that Redis has made.
    long currentOffset() throws CommandFailed, InterruptedException {
        return link.currentOffset();
    }

    /// The offset up to which changes have arrived from Redis.
    long received() {
        return link.received();
    }

    /// The offset up to which changes were applied, or their keys have become stale.
    long position() {
        return link.position();
    }

    int staleKeys() {
        return stale.size();
    }

    /// How many changes were read.
    long changes() {
        return changes;
    }

    /// How many of the changes can only come from clients.
    long writes() {
        return writes;
    }

    /// Reads the changes up to the present without applying them, and returns how many can only come from clients.
    long countLateWrites() throws CommandFailed, InterruptedException {
        long late = 0;
        for (long until = currentOffset(); link.position() < until; ) {
            Change change = stream.next();
            late += change == null || change.mayBeExpiry() ? 0 : 1;
        }
        return late;
    }
}
