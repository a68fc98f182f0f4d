package io.murmur.backup.fit;

import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.TrialLoad;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.WriteLimits;
import io.murmur.tool.CommandFailed;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Checks a value against the limits on the size of a write. Cheap bounds show that nearly all values are far below
/// them, and a [TrialLoad] decides the rest. Not thread-safe.
final class ValueLimits {

    /// An upper bound on the number of times that any data type stores a string.
    private static final int COPIES_MAX = 8;

    /// An upper bound on the bytes that any data type adds to each string.
    private static final int STRING_OVERHEAD_MAX = 128;

    /// An upper bound on how many times its size the addition of one element changes. It counts the copies, the
    /// neighbours in the changed pages, and the change feed.
    private static final int CHANGE_FACTOR_MAX = 32;

    /// The siblings that a load adds to a leaderless value, such as its expiry times.
    private static final int EXTRA_SIBLINGS = 4;

    private final TargetCluster cluster;
    private final TargetSession session;
    private final Map<String, Boolean> hasFeedByNamespace = new HashMap<>();

    /// The size up to which an element needs no trial load.
    private final long smallBytes;

    ValueLimits(TargetCluster cluster, TargetSession session) {
        WriteLimits limits = cluster.writeLimits();
        this.cluster = cluster;
        this.session = session;
        this.smallBytes = Math.min(limits.changeBytes() / CHANGE_FACTOR_MAX, limits.requestBytes() / 4);
    }

    /// Returns whether a `raft` namespace accepts any uncompressed payload of this length.
    boolean isSmallPayload(int bytes) {
        return bytes <= Math.min(smallBytes, cluster.valueBytesMax());
    }

    /// Returns the reason why a value cannot be loaded, or null if it can.
    @Nullable
    String misfitReason(DumpedKey key, Content content) throws CommandFailed, InterruptedException {
        TargetNamespace namespace = cluster.namespaceOf(key.key());
        boolean isText = content instanceof Content.Text;
        if (isText && namespace.isRaft()) {
            // Such a string can be written in pieces of any size.
            return null;
        }
        IntSummaryStatistics sizes =
                Fit.stringsOf(content).mapToInt(Value::length).summaryStatistics();
        if (sizes.getMax() > cluster.valueBytesMax() && (!isText || namespace.isLeaderless())) {
            return "a string or element that is larger than murmur.redis.value-bytes-max";
        } else if (namespace.protocol().equals("passive") && isTooLargeForRepair(key, content, sizes)) {
            return "a string or list that " + Fit.describe(namespace) + " can hold only if the nodes have more memory";
        }
        boolean isPaxos = !namespace.isRaft() && !namespace.isLeaderless();
        TrialLoad.Limit exceeded = null;
        if (isPaxos && sizes.getSum() > (long) COPIES_MAX * TrialLoad.PAXOS_BYTES_MAX) {
            exceeded = TrialLoad.Limit.PAXOS_BYTES;
        } else if ((isPaxos && mayExceedPaxosLimit(key, sizes)) || hasLargeElement(content, sizes)) {
            exceeded = new TrialLoad(cluster, key, hasFeed(namespace)).exceededLimit(content);
        }
        return switch (exceeded) {
            case null -> null;
            case REQUEST_BYTES -> "an element that is larger than murmur.redis.request-bytes-max";
            case ARGUMENTS -> "a stream entry that has more fields than murmur.redis.arguments-max allows";
            case PAXOS_BYTES ->
                "a value above 2 MiB with its overhead, which " + Fit.describe(namespace) + " cannot hold";
            case CHANGE_BYTES ->
                "an element that is too large for one command in " + Fit.describe(namespace)
                        + (hasFeed(namespace) ? " while its change feed is on" : "");
        };
    }

    /// A string with its siblings, and a list, are repaired in one message.
    private boolean isTooLargeForRepair(DumpedKey key, Content content, IntSummaryStatistics sizes) {
        long bytes = sizes.getSum()
                + key.siblings().stream().mapToLong(Value::length).sum()
                + STRING_OVERHEAD_MAX * (sizes.getCount() + key.siblings().size() + EXTRA_SIBLINGS);
        return (content instanceof Content.Text || content instanceof Content.Items)
                && bytes > cluster.writeLimits().passiveBytes();
    }

    /// The limit applies to the stored rows. A sorted set, for example, stores each member twice.
    private static boolean mayExceedPaxosLimit(DumpedKey key, IntSummaryStatistics sizes) {
        long bytes = sizes.getSum() + key.payload().length() + key.key().length();
        return COPIES_MAX * bytes + STRING_OVERHEAD_MAX * sizes.getCount() > TrialLoad.PAXOS_BYTES_MAX;
    }

    private boolean hasLargeElement(Content content, IntSummaryStatistics sizes) {
        return sizes.getMax() > smallBytes
                || (content instanceof StreamContent stream
                        && stream.entries().stream().anyMatch(this::isLarge));
    }

    private boolean isLarge(StreamContent.Entry entry) {
        long bytes = entry.fieldsAndValues().stream()
                .mapToLong(word -> 1L + word.length())
                .sum();
        return bytes > smallBytes
                || entry.fieldsAndValues().size() > cluster.writeLimits().arguments() / 2;
    }

    /// If the user may not ask, the namespace is assumed to have no feed.
    private boolean hasFeed(TargetNamespace namespace) throws CommandFailed, InterruptedException {
        Boolean hasFeed = hasFeedByNamespace.get(namespace.name());
        if (hasFeed == null) {
            hasFeed = namespace.isRaft()
                    && session.sendOptional("KV.CHANGES", namespace.name()) instanceof Reply.Array(var streams)
                    && !streams.isEmpty();
            hasFeedByNamespace.put(namespace.name(), hasFeed);
        }
        return hasFeed;
    }
}
