package io.murmur.backup.migrate.follow;

import io.murmur.access.KnownCommands;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.migrate.source.ReplicationLink;
import io.murmur.backup.migrate.source.SourceKeys;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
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
/// a key is missing that the cluster may have expired or evicted before the command arrived. Keys can therefore keep
/// their real expiry times, and no key is lost because its renewal arrives late.
public final class Follower {

    private static final int BATCH_CHANGES = 1_000;
    private static final int BATCH_BYTES = 1 << 20;
    private static final int COPY_BATCH_KEYS = 1_000;
    /// An upper bound on the heap space that a key of up to 100 bytes takes in [#staleKeySet] and [#copyOffsets].
    private static final int STALE_KEY_HEAP_BYTES = 512;

    /// A change that waits to be replayed.
    ///
    /// @param requiredKeys the keys that must exist in the cluster for the replay to be valid
    private record Replay(Change change, List<Key> requiredKeys) {}

    private final ReplicationLink link;
    private final ChangeStream stream;
    private final SourceKeys source;
    private final Destination destination;
    private final LibraryFollower libraries;
    private final boolean isOnlySource;
    private final SequencedSet<Key> staleKeySet = new LinkedHashSet<>();
    private final Map<Key, SourceKeys.Offsets> copyOffsets = new HashMap<>();
    private final Map<TargetNamespace, List<Replay>> pendingReplays = new LinkedHashMap<>();
    private boolean haveLibrariesChanged;
    private long changeCount;
    private long clientWriteCount;

    /// @param database the database that is selected at the start of the stream
    /// @param isOnlySource whether this is the only server whose keys are imported
    public Follower(
            ReplicationLink link,
            int database,
            Destination destination,
            LibraryFollower libraries,
            boolean isOnlySource)
            throws CommandFailed, InterruptedException, IOException {
        this.link = link;
        this.stream = new ChangeStream(link, database, KnownCommands.TABLE, destination);
        this.source = new SourceKeys(link.server(), destination.session()::nowMillis);
        this.destination = destination;
        this.libraries = libraries;
        this.isOnlySource = isOnlySource;
    }

    /// Applies a limited number of changes and copies. Returns whether there was any work to do.
    boolean step() throws CommandFailed, InterruptedException {
        link.requireAlive();
        long startOffset = link.position();
        long endOffset = Math.min(link.receivedOffset(), startOffset + BATCH_BYTES);
        for (int i = 0; i < BATCH_CHANGES && link.position() < endOffset; i++) {
            Change change = stream.next();
            if (change != null) {
                handle(change);
            }
        }
        replayBatch();
        if (haveLibrariesChanged) {
            haveLibrariesChanged = false;
            libraries.copy();
        }
        boolean hasWorked = link.position() > startOffset || !staleKeySet.isEmpty();
        // Postpone copying while the follower is far behind. The offsets of each copy must be kept until the stream
        // reaches them.
        if (link.receivedOffset() - link.position() < BATCH_BYTES) {
            copyOffsets.values().removeIf(offsets -> offsets.after() <= link.position());
            copyStale();
        }
        if (staleKeySet.size() + copyOffsets.size() > Runtime.getRuntime().maxMemory() / STALE_KEY_HEAP_BYTES) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    link.server() + " changes more keys than this import can remember; reduce its writes, or raise"
                            + " MURMUR_HEAP_MAX");
        }
        return hasWorked;
    }

    /// Queues a change for replay, or marks its keys as stale.
    private void handle(Change change) throws CommandFailed, InterruptedException {
        changeCount++;
        clientWriteCount += change.mayBeCausedByExpiry() ? 0 : 1;
        if (change.name().equals("FUNCTION")) {
            haveLibrariesChanged = true;
            return;
        } else if (change.keys().isEmpty()) {
            replayFlush(change);
            return;
        }
        if (change.keys().stream().anyMatch(this::mayBeInCopy) || !canReplay(change)) {
            // Copy the keys instead, except those whose last copy certainly includes this change.
            staleKeySet.addAll(
                    change.keys().stream().filter(key -> !isInCopy(key)).toList());
            return;
        }
        KeyFilter possiblyMissingKeys = destination.possiblyMissingKeys();
        List<Key> requiredKeys = change.overwritesKeys()
                ? List.of()
                : change.keys().stream()
                        .filter(key -> possiblyMissingKeys.mayContain(key)
                                || destination.cluster().mayEvictWithExpiry(key))
                        .toList();
        // Track all keys of the command, because RENAME transfers an expiry time to another key.
        if (change.maySetExpiry() || !requiredKeys.isEmpty()) {
            change.keys().forEach(possiblyMissingKeys::add);
        }
        pendingReplays
                .computeIfAbsent(namespaceOf(change.keys().getFirst()), _ -> new ArrayList<>())
                .add(new Replay(change, requiredKeys));
    }

    /// Returns whether the last copy of the key includes the change that was just read.
    private boolean isInCopy(Key key) {
        SourceKeys.Offsets copy = copyOffsets.get(key);
        return copy != null && link.position() <= copy.before();
    }

    /// Returns whether the last copy of the key may include the change that was just read. The copy was read at
    /// some unknown point between its two offsets.
    private boolean mayBeInCopy(Key key) {
        SourceKeys.Offsets copy = copyOffsets.get(key);
        return copy != null && link.position() <= copy.after();
    }

    private TargetNamespace namespaceOf(Key key) {
        return destination.cluster().namespaceOf(key);
    }

    private boolean canReplay(Change change) throws CommandFailed, InterruptedException {
        TargetNamespace namespace = namespaceOf(change.keys().getFirst());
        for (Key key : change.keys()) {
            if (staleKeySet.contains(key) || !namespaceOf(key).equals(namespace) || !destination.allowsReplay(key)) {
                return false;
            }
        }
        return change.isReplayable()
                && change.request().weight() <= destination.cluster().valueBytesMax();
    }

    /// Replays `FLUSHDB` or `FLUSHALL`. Fails the import if the cluster may have keys from elsewhere, which the
    /// flush must not delete.
    private void replayFlush(Change change) throws CommandFailed, InterruptedException {
        if (!isOnlySource || !destination.wasEmpty()) {
            throw stream.cannotFollow(change.name());
        }
        replayBatch();
        boolean isFlushAll = change.name().equals("FLUSHALL");
        if (isFlushAll || change.database() < destination.cluster().databases()) {
            destination.session().sendOrThrow(isFlushAll ? 0 : change.database(), change.name());
        }
        // The flush may have deleted copies that Redis made after it. Copy those keys again.
        staleKeySet.addAll(copyOffsets.keySet());
        copyOffsets.clear();
    }

    private void replayBatch() throws CommandFailed, InterruptedException {
        for (List<Replay> replays : pendingReplays.values()) {
            List<TargetCommand> commands = new ArrayList<>();
            for (Replay step : replays) {
                step.requiredKeys().forEach(key -> commands.add(TargetCommand.forKey(key, "EXISTS")));
                commands.add(new TargetCommand(
                        step.change().database(), step.change().request()));
            }
            checkReplies(replays, Resp.elements(destination.session().sendTransaction(commands)));
        }
        pendingReplays.clear();
    }

    /// Checks the replies of a replayed batch, and marks the keys of each failed or invalid replay as stale.
    ///
    /// @param replies the replies of the transaction; empty if the transaction failed
    private void checkReplies(List<Replay> replays, List<Reply> replies) {
        int firstReplyIndex = 0;
        for (Replay step : replays) {
            // Each replay has one EXISTS reply for each required key, followed by the reply to the command itself.
            int replyIndex = firstReplyIndex + step.requiredKeys().size();
            boolean isValid = !replies.isEmpty()
                    && !(replies.get(replyIndex) instanceof Reply.Failure)
                    && replies.subList(firstReplyIndex, replyIndex).stream()
                            .allMatch(exists -> Resp.number(exists, 0) == 1)
                    && step.change().keys().stream().noneMatch(staleKeySet::contains);
            if (!isValid) {
                staleKeySet.addAll(step.change().keys());
            }
            firstReplyIndex = replyIndex + 1;
        }
    }

    private void copyStale() throws CommandFailed, InterruptedException {
        if (staleKeySet.isEmpty()) {
            return;
        }
        List<Key> keys = staleKeySet.stream().limit(COPY_BATCH_KEYS).toList();
        keys.forEach(staleKeySet::remove);
        long receivedOffset = link.receivedOffset();
        source.read(keys, true, copies -> {
            link.requireContinuous(copies.getFirst().offsets().before(), receivedOffset);
            destination.store(copies);
            copies.forEach(copy -> copyOffsets.put(copy.key(), copy.offsets()));
        });
    }

    /// Returns the replication offset after the last change that Redis has made.
    long currentOffset() throws CommandFailed, InterruptedException {
        return link.currentOffset();
    }

    /// Returns the replication offset up to which changes have arrived from Redis.
    long receivedOffset() {
        return link.receivedOffset();
    }

    /// Returns the replication offset up to which each change was applied or had its keys marked as stale.
    long position() {
        return link.position();
    }

    int staleKeys() {
        return staleKeySet.size();
    }

    /// Returns the number of changes read.
    long changeCount() {
        return changeCount;
    }

    /// Returns the number of changes that must have come from clients, as opposed to expiry.
    long clientWriteCount() {
        return clientWriteCount;
    }

    /// Reads the changes up to the current offset of Redis without applying them. Returns how many of them must
    /// have come from clients.
    long countLateWrites() throws CommandFailed, InterruptedException {
        long lateWrites = 0;
        for (long endOffset = currentOffset(); link.position() < endOffset; ) {
            Change change = stream.next();
            lateWrites += change == null || change.mayBeCausedByExpiry() ? 0 : 1;
        }
        return lateWrites;
    }
}
