package io.murmur.backup.export;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads a leaderless or `paxos` namespace page by page. The result is not a snapshot: each key has the value from
/// the moment at which it was read. Not thread-safe.
///
/// In a leaderless namespace, a read asks enough replicas to see every acknowledged write. If that keeps failing, the
/// reader asks fewer replicas, but never fewer than a majority.
final class PagedReader {

    static final int CONCURRENT_READS = 64;

    /// The number of failed attempts after which a page is read from one replica fewer.
    private static final int ATTEMPTS_PER_QUORUM = 10;

    private static final int RETRY_PAUSE_MILLIS = 500;
    private static final int ATTEMPTS_PER_KEY = 20;

    private final BackupCalls calls;
    private final Layout layout;
    private final Layout.Namespace namespace;
    private final ReadThrottle throttle;
    private final boolean needsAllReplicas;

    /// The number of replicas that a read can skip and still see every acknowledged write. It is the write quorum
    /// minus one.
    private final int skippableReplicas;

    /// The number of replicas that reads currently skip.
    private int skippedReplicas;

    /// The highest value that [#skippedReplicas] was raised to so far.
    private int skippedReplicasMax;

    /// @param needsAllReplicas whether a read must fail rather than skip a replica
    PagedReader(
            BackupCalls calls,
            Layout layout,
            Layout.Namespace namespace,
            ReadThrottle throttle,
            boolean needsAllReplicas) {
        this.needsAllReplicas = needsAllReplicas;
        this.calls = calls;
        this.layout = layout;
        this.namespace = namespace;
        this.throttle = throttle;
        String writeQuorum = namespace.setting("write-quorum");
        this.skippableReplicas = writeQuorum.isEmpty() || needsAllReplicas ? 0 : Integer.parseInt(writeQuorum) - 1;
        this.skippedReplicas = skippableReplicas;
    }

    /// Returns whether a read skipped replicas that may have had the only copy of a write.
    boolean hasMissedReplicas() {
        return skippedReplicasMax > skippableReplicas;
    }

    int partCount() {
        return namespace.groups().isEmpty()
                ? layout.partitions()
                : namespace.groups().size();
    }

    /// Returns the number of a part's partition or group.
    long numberOf(int part) {
        return namespace.groups().isEmpty() ? part : namespace.groups().get(part);
    }

    void read(KeySink sink) throws IOException, CommandFailed, InterruptedException {
        for (int part = 0; part < partCount(); part++) {
            sink.beginPart(namespace.name(), part);
            // Start each part with the full quorum. An unreachable node may have returned, or may have no replica of
            // this part.
            skippedReplicas = skippableReplicas;
            // The cursor is the key hash at which the next page starts. After the last page, it is not an integer.
            for (Reply cursor = Replies.ZERO; cursor instanceof Reply.Int(var hash); ) {
                throttle.beforePage(namespace.name(), part, partCount(), hash);
                List<Reply> page = Resp.elements(page(part, hash));
                addAll(Resp.elements(page.get(1)), part, sink);
                cursor = page.getFirst();
            }
            sink.endPart();
        }
    }

    void addAll(List<Reply> entries, int part, KeySink sink) throws IOException, CommandFailed, InterruptedException {
        for (Reply entry : entries) {
            List<Reply> fields = Resp.elements(entry);
            DumpedKey key =
                    fields.size() == 1 ? readLarge(BackupCalls.bytesOf(fields.getFirst()), part) : keyOf(fields);
            if (key != null) {
                throttle.countKey(key);
                sink.add(key);
            }
        }
    }

    /// The fields are the key, its expiry time, its `DUMP` payload, its siblings, and optionally their own expiry
    /// times.
    static DumpedKey keyOf(List<Reply> fields) {
        DumpedKey key = new DumpedKey(
                Key.ofOwned(BackupCalls.bytesOf(fields.get(0))),
                Resp.number(fields.get(1), DumpedKey.NEVER),
                Value.ofOwned(BackupCalls.bytesOf(fields.get(2))),
                Resp.elements(fields.get(3)).stream()
                        .map(sibling -> Value.ofOwned(BackupCalls.bytesOf(sibling)))
                        .toList());
        if (fields.size() == 4) {
            return key;
        }
        List<Long> siblingExpiries = Resp.elements(fields.get(4)).stream()
                .map(time -> Resp.number(time, DumpedKey.NEVER))
                .toList();
        return new DumpedKey(key.key(), key.expiresAt(), key.payload(), key.siblings(), siblingExpiries);
    }

    /// Reads a large collection page by page. Returns null if it has been deleted meanwhile.
    @Nullable
    DumpedKey readLarge(byte[] key, int part) throws IOException, CommandFailed, InterruptedException {
        return readLarge(key, part, 1);
    }

    private @Nullable DumpedKey readLarge(byte[] key, int part, int attempt)
            throws IOException, CommandFailed, InterruptedException {
        JoinedPages joined = new JoinedPages();
        long cursor = 0;
        long identity = 0;
        do {
            List<Reply> page = Resp.elements(calls.send("ELEMENTS", key, part, cursor, skippedReplicas));
            DumpedKey piece = page.get(1) instanceof Reply.Array(var fields) ? keyOf(fields) : null;
            long earlier = identity;
            identity = Resp.number(page.get(2), 0);
            if (identity == 0) {
                return piece;
            } else if (cursor != 0 && identity != earlier) {
                if (attempt == ATTEMPTS_PER_KEY) {
                    throw new IOException("the key " + Key.ofOwned(key) + " is replaced faster than it can be read");
                }
                return readLarge(key, part, attempt + 1);
            } else if (piece != null) {
                joined.add(piece);
            }
            cursor = Resp.number(page.getFirst(), 0);
        } while (cursor != 0);
        return joined.toKey();
    }

    /// Reads one page, with retries. After repeated errors, the node is asked to read one key at a time, because
    /// the keys may be too large to be read together.
    Reply page(int index, long hash) throws CommandFailed, InterruptedException {
        long part = numberOf(index);
        Reply reply = calls.sendOnce("KEYS", namespace.name(), part, hash, skippedReplicas, CONCURRENT_READS);
        for (int attempts = 1; reply instanceof Reply.Failure && canSkipAnotherReplica(); attempts++) {
            // Skip another replica at once if an earlier page already had to. Otherwise retry for a while first.
            if (skippedReplicas < skippedReplicasMax || attempts % ATTEMPTS_PER_QUORUM == 0) {
                skippedReplicasMax = Math.max(skippedReplicasMax, ++skippedReplicas);
            } else {
                Pause.millis(RETRY_PAUSE_MILLIS);
            }
            reply = calls.sendOnce(
                    "KEYS", namespace.name(), part, hash, skippedReplicas, attempts == 1 ? CONCURRENT_READS : 1);
        }
        // No more replicas can be skipped. `send` keeps retrying, and throws if the page cannot be read.
        return reply instanceof Reply.Failure
                ? calls.send("KEYS", namespace.name(), part, hash, skippedReplicas, 1)
                : reply;
    }

    private boolean canSkipAnotherReplica() {
        // Only a leaderless namespace has no groups.
        return !needsAllReplicas
                && namespace.groups().isEmpty()
                && layout.replicas() - skippedReplicas > Quorums.majorityOf(layout.replicas());
    }
}
