package io.murmur.backup.migrate.follow;

import io.murmur.access.Users;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.migrate.source.ReplicationLink;
import io.murmur.backup.migrate.source.SourceKeys;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.redis.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/// Applies the changes of one Redis server to the cluster. [CutOver] drives it. Not thread-safe.
///
/// A change is applied in one of two ways:
///
/// - The command is *replayed*. Many commands form one transaction, which `KV.ONCE` executes exactly once.
/// - The keys of the command are marked as *stale*, and are *copied* from Redis later. Each copy carries the
///   replication offsets at which it was read. The follower skips the changes that the copy includes, and applies all
///   later changes. If Redis changed the key while it was being read, the key becomes stale again.
///
/// The follower copies the keys if the command cannot be replayed, fails, or uses a stale key. It also copies them if
/// a key is missing that may have expired in the cluster before the command arrived. Keys can therefore keep their
/// real expiry times, and no key is lost because its renewal arrives late.
public final class Follower {

    private static final int BATCH_CHANGES = 1_000;
    private static final int BATCH_BYTES = 1 << 20;
    private static final int COPY_BATCH_KEYS = 1_000;
    /// An upper bound on the heap space that a key of up to 100 bytes takes in [#stale] and [#copiedAt].
    private static final int STALE_KEY_HEAP_BYTES = 512;

    /// A change that waits to be replayed.
    ///
    /// @param guarded the keys that must exist in the cluster for the replay to be valid
    private record Replay(Change change, List<Key> guarded) {}

    private final ReplicationLink link;
    private final ChangeStream stream;
    private final SourceKeys source;
    private final Destination destination;
    private final boolean isOnlySource;
    private final SequencedSet<Key> stale = new LinkedHashSet<>();
    private final Map<Key, SourceKeys.Offsets> copiedAt = new HashMap<>();
    private final Map<TargetNamespace, List<Replay>> batch = new LinkedHashMap<>();
    private long changes;
    private long writes;

    /// @param database the database that is selected at the start of the stream
    /// @param isOnlySource whether this is the only server whose keys are imported
    public Follower(ReplicationLink link, int database, Destination destination, boolean isOnlySource)
            throws CommandFailed, InterruptedException, IOException {
        this.link = link;
        this.stream = new ChangeStream(link, database, Users.readCommands(), destination);
        this.source = new SourceKeys(link.server());
        this.destination = destination;
        this.isOnlySource = isOnlySource;
    }

    /// Applies a limited number of changes and copies. Returns whether there was any work to do.
    boolean step() throws CommandFailed, InterruptedException {
        link.requireAlive();
        long from = link.position();
        long until = Math.min(link.received(), from + BATCH_BYTES);
        for (int i = 0; i < BATCH_CHANGES && link.position() < until; i++) {
            Change change = stream.next();
            if (change != null) {
                handle(change);
            }
        }
        replayBatch();
        boolean hasWorked = link.position() > from || !stale.isEmpty();
        // Postpone copying while the follower is far behind. The offsets of each copy must be kept until the stream
        // reaches them.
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

    /// Queues a change for replay, or marks its keys as stale.
    private void handle(Change change) throws CommandFailed, InterruptedException {
        changes++;
        writes += change.mayBeExpiry() ? 0 : 1;
        if (change.keys().isEmpty()) {
            flush(change);
            return;
        }
        if (change.keys().stream().anyMatch(this::mayBeInCopy) || !canReplay(change)) {
            // Copy the keys instead, except those whose last copy certainly includes this change.
            stale.addAll(change.keys().stream().filter(key -> !isInCopy(key)).toList());
            return;
        }
        KeyFilter mayBeMissing = destination.mayBeMissing();
        List<Key> guarded = change.overwrites()
                ? List.of()
                : change.keys().stream().filter(mayBeMissing::mayContain).toList();
        // Track all keys of the command, because RENAME transfers an expiry time to another key.
        if (change.maySetExpiry() || !guarded.isEmpty()) {
            change.keys().forEach(mayBeMissing::add);
        }
        batch.computeIfAbsent(namespaceOf(change.keys().getFirst()), _ -> new ArrayList<>())
                .add(new Replay(change, guarded));
    }

    /// Returns whether the last copy of the key includes the change that was just read.
    private boolean isInCopy(Key key) {
        SourceKeys.Offsets copy = copiedAt.get(key);
        return copy != null && link.position() <= copy.before();
    }

    /// Returns whether the last copy of the key may include the change that was just read. The copy was read at
    /// some unknown point between its two offsets.
    private boolean mayBeInCopy(Key key) {
        SourceKeys.Offsets copy = copiedAt.get(key);
        return copy != null && link.position() <= copy.after();
    }

    private TargetNamespace namespaceOf(Key key) {
        return destination.cluster().namespaceOf(key);
    }

    private boolean canReplay(Change change) throws CommandFailed, InterruptedException {
        TargetNamespace namespace = namespaceOf(change.keys().getFirst());
        for (Key key : change.keys()) {
            if (stale.contains(key) || !namespaceOf(key).equals(namespace) || !destination.allowsReplay(key)) {
                return false;
            }
        }
        return change.isReplayable()
                && change.request().weight() <= destination.cluster().valueBytesMax();
    }

    /// Replays `FLUSHDB` or `FLUSHALL`. Fails the import if the cluster may have keys from elsewhere, which the
    /// flush must not delete.
    private void flush(Change change) throws CommandFailed, InterruptedException {
        if (!isOnlySource || !destination.wasEmpty()) {
            throw stream.cannotFollow(change.name());
        }
        replayBatch();
        boolean isAll = change.name().equals("FLUSHALL");
        if (isAll || change.database() < destination.cluster().databases()) {
            destination.session().require(isAll ? 0 : change.database(), change.name());
        }
        // The flush may have deleted copies that Redis made after it. Copy those keys again.
        stale.addAll(copiedAt.keySet());
        copiedAt.clear();
    }

    private void replayBatch() throws CommandFailed, InterruptedException {
        for (List<Replay> replays : batch.values()) {
            List<TargetCommand> commands = new ArrayList<>();
            for (Replay step : replays) {
                step.guarded().forEach(key -> commands.add(TargetCommand.on(key, "EXISTS")));
                commands.add(new TargetCommand(
                        step.change().database(), step.change().request()));
            }
            checkReplies(replays, Words.elements(destination.session().transaction(commands)));
        }
        batch.clear();
    }

    /// Checks the replies of a replayed batch, and marks the keys of each failed or invalid replay as stale.
    ///
    /// @param replies the replies of the transaction; empty if the transaction failed
    private void checkReplies(List<Replay> replays, List<Reply> replies) {
        int at = 0;
        for (Replay step : replays) {
            // Each replay has one EXISTS reply for each required key, followed by the reply to the command itself.
            int replyIndex = at + step.guarded().size();
            boolean isValid = !replies.isEmpty()
                    && !(replies.get(replyIndex) instanceof Reply.Failure)
                    && replies.subList(at, replyIndex).stream().allMatch(exists -> Words.number(exists, 0) == 1)
                    && step.change().keys().stream().noneMatch(stale::contains);
            if (!isValid) {
                stale.addAll(step.change().keys());
            }
            at = replyIndex + 1;
        }
    }

    private void copyStale() throws CommandFailed, InterruptedException {
        if (stale.isEmpty()) {
            return;
        }
        List<Key> keys = stale.stream().limit(COPY_BATCH_KEYS).toList();
        keys.forEach(stale::remove);
        long received = link.received();
        source.read(keys, true, copies -> {
            link.requireContinuous(copies.getFirst().offsets().before(), received);
            destination.store(copies);
            copies.forEach(copy -> copiedAt.put(copy.key(), copy.offsets()));
        });
    }

    /// Returns the replication offset after the last change that Redis has made.
    long currentOffset() throws CommandFailed, InterruptedException {
        return link.currentOffset();
    }

    /// Returns the replication offset up to which changes have arrived from Redis.
    long received() {
        return link.received();
    }

    /// Returns the replication offset up to which each change was applied or had its keys marked as stale.
    long position() {
        return link.position();
    }

    int staleKeys() {
        return stale.size();
    }

    /// Returns the number of changes read.
    long changes() {
        return changes;
    }

    /// Returns the number of changes that must have come from clients, as opposed to expiry.
    long writes() {
        return writes;
    }

    /// Reads the changes up to the current offset of Redis without applying them. Returns how many of them must
    /// have come from clients.
    long countLateWrites() throws CommandFailed, InterruptedException {
        long late = 0;
        for (long until = currentOffset(); link.position() < until; ) {
            Change change = stream.next();
            late += change == null || change.mayBeExpiry() ? 0 : 1;
        }
        return late;
    }
}
