package io.murmur.backup.load;

import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.Engine;
import io.murmur.engine.feed.FeedRecorder;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.EffectLog;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.WriteLimits;
import io.murmur.tool.CommandFailed;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Loads one key in memory, to learn whether the cluster would accept it. It sends the same [Pieces] as a load, to the
/// same engine as a node has, under the limits that the cluster reports. For a leaderless key, it checks only the sizes
/// of the requests.
public final class TrialLoad {

    /// The size of all rows of a key in a `paxos` namespace.
    public static final int PAXOS_BYTES_MAX = 2 << 20;

    /// What `KV.ONCE` adds to the words of a request, and at most to its bytes.
    private static final int ONCE_ARGUMENTS = 4;

    private static final int ONCE_REQUEST_BYTES = 64;

    /// The room for the rows that `KV.ONCE` and expiry add to a change.
    private static final int RESERVED_BYTES = 256;

    private static final CommandEnvironment ENVIRONMENT = new CommandEnvironment() {
        @Override
        public boolean maySplitStrings() {
            return true;
        }

        @Override
        public boolean mayBufferElements() {
            return true;
        }

        @Override
        public boolean mayCorrectCounts() {
            return true;
        }

        @Override
        public boolean hasSizeLimits() {
            return true;
        }
    };

    /// The limit that a key exceeds.
    public enum Limit {
        REQUEST_BYTES,
        ARGUMENTS,
        CHANGE_BYTES,
        PAXOS_BYTES
    }

    private final TargetCluster cluster;
    private final DumpedKey key;
    private final TargetNamespace namespace;
    private final boolean hasFeed;
    private final Engine engine;
    private final Map<Key, Item> rows = new TreeMap<>();
    private long storedBytes;
    private Limit lastExceeded = Limit.CHANGE_BYTES;

    /// @param hasFeed whether the key's namespace has a change feed, whose entries count as changed bytes
    public TrialLoad(TargetCluster cluster, DumpedKey key, boolean hasFeed) {
        this.cluster = cluster;
        this.key = key;
        this.namespace = cluster.namespaceOf(key.key());
        this.hasFeed = hasFeed;
        this.engine = new Engine(cluster.valueBytesMax());
    }

    /// Returns the limit that prevents loading the key, or null if it can be loaded.
    ///
    /// @param content the decoded payload of the key
    public @Nullable Limit exceededLimit(Content content) throws CommandFailed, InterruptedException {
        if (key.payload().length() <= cluster.valueBytesMax() && !namespace.isLeaderless()) {
            if (!(restore(key.payload().bytes()) instanceof Reply.Failure)) {
                return null;
            } else if (lastExceeded == Limit.PAXOS_BYTES) {
                return lastExceeded;
            }
        }
        Reply reply = new Pieces(key.key(), content, namespace, cluster.valueBytesMax()).writeTo(new PieceTarget() {
            @Override
            public Reply create(Content first) {
                return restore(DumpWriter.writeExactly(first));
            }

            @Override
            public Reply execute(List<TargetCommand> piece) {
                return run(piece.stream().map(TargetCommand::request).toList(), RESERVED_BYTES);
            }
        });
        return reply instanceof Reply.Failure ? lastExceeded : null;
    }

    private Reply restore(byte[] payload) {
        long mark = LoadingMark.forKey(key, namespace);
        Request request = TargetCommand.forKey(key.key(), "RESTORE", mark, payload, "ABSTTL", "REPLACE")
                .request();
        Reply reply = run(List.of(request), 0);
        return reply instanceof Reply.Array(var replies) ? replies.getFirst() : reply;
    }

    private Reply run(List<Request> requests, int reservedBytes) {
        WriteLimits limits = cluster.writeLimits();
        for (Request request : requests) {
            long bytes = IntStream.range(0, request.size())
                    .mapToLong(index -> request.bytesAt(index).length)
                    .sum();
            if (bytes + ONCE_REQUEST_BYTES > limits.requestBytes()) {
                return refuse(Limit.REQUEST_BYTES);
            } else if (request.size() + ONCE_ARGUMENTS > limits.arguments()) {
                return refuse(Limit.ARGUMENTS);
            }
        }
        try {
            return namespace.isLeaderless() ? Replies.OK : execute(requests, reservedBytes);
        } catch (Aborted _) {
            return refuse(Limit.CHANGE_BYTES);
        }
    }

    private Reply execute(List<Request> requests, int reservedBytes) {
        var workspace = new Workspace(
                new Rows(),
                cluster.nowMillis(),
                ENVIRONMENT,
                () -> 0,
                cluster.writeLimits().changeBytes());
        Reply reply =
                engine.runAll(requests, workspace, Client.forDatabase(key.key().database()));
        workspace.checkChangeLimit(RESERVED_BYTES + key.key().length());
        long bytesAfter = storedBytes;
        for (Map.Entry<Key, @Nullable Item> change : workspace.changes().entrySet()) {
            bytesAfter +=
                    sizeOf(change.getKey(), change.getValue()) - sizeOf(change.getKey(), rows.get(change.getKey()));
        }
        if (!namespace.isRaft() && bytesAfter + reservedBytes > PAXOS_BYTES_MAX) {
            return refuse(Limit.PAXOS_BYTES);
        }
        storedBytes = bytesAfter;
        workspace.changes().forEach((row, item) -> rows.compute(row, (_, _) -> item));
        return reply;
    }

    private static long sizeOf(Key row, @Nullable Item item) {
        return item == null ? 0 : row.length() + item.weight();
    }

    private Reply refuse(Limit limit) {
        lastExceeded = limit;
        return new Reply.Failure("TOOLARGE", limit.name());
    }

    private final class Rows implements StoredKeys {

        @Override
        public @Nullable Item find(Key row) {
            return rows.get(row);
        }

        @Override
        public EffectLog effects() {
            return hasFeed ? new FeedRecorder() : EffectLog.NONE;
        }

        @Override
        public boolean writesSinglePages() {
            return namespace.isRaft();
        }
    }
}
