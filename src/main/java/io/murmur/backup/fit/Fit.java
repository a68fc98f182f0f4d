package io.murmur.backup.fit;

import io.murmur.backup.load.Payloads;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.load.TargetSession;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.CommandFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks whether a key *fits*, which means that the target cluster can store it. Also finds the ways in which the
/// key will behave differently there. A restore and an import make this check before they write.
///
/// All keys with the same cause get the same reason text, so that [Findings] can group them. For a limit that the
/// node does not report, the check assumes the default. Not thread-safe.
public final class Fit {

    /// The `source` argument for imported keys. For a restored key, `source` is the protocol of its original
    /// namespace.
    public static final String SOURCE_REDIS = "redis";

    /// The length of a string that a `raft` namespace reads at once, even with a lower `murmur.redis.value-bytes-max`.
    private static final int STRING_READ_BYTES_MIN = 16 << 20;
    /// The size of the largest reply of a `raft` namespace.
    private static final int REPLY_BYTES_MAX = 29 << 20;

    private final ValueLimits limits;
    private final TargetCluster cluster;
    private final TargetSession session;
    private final boolean allowsNamespaces;
    private int longestAcceptedKeyLength = -1;
    private int shortestRejectedKeyLength = Integer.MAX_VALUE;

    /// @param allowsNamespaces whether keys may go to namespaces other than the default namespace
    public Fit(TargetCluster cluster, TargetSession session, boolean allowsNamespaces) {
        this.limits = new ValueLimits(cluster, session);
        this.cluster = cluster;
        this.session = session;
        this.allowsNamespaces = allowsNamespaces;
    }

    /// Returns the reason why no value can be stored under this key, or null if the key's name and database are
    /// acceptable.
    public @Nullable String nameMisfitReason(Key key) throws CommandFailed, InterruptedException {
        TargetNamespace namespace = cluster.namespaceOf(key);
        if (key.database() >= cluster.databases()) {
            return "a database that is switched off; run murmur databases --on";
        } else if (!allowsNamespaces && !namespace.equals(cluster.namespaces().getFirst())) {
            // The first namespace is the default namespace.
            return "a prefix that selects " + describe(namespace) + "; if that is intended, add --use-namespaces";
        }
        return isShortEnough(key) ? null : "a key that is longer than murmur.redis.key-bytes-max";
    }

    /// Returns whether a key has expired by the clock of the cluster.
    boolean hasExpired(DumpedKey key) {
        return Payloads.hasExpired(key, cluster.nowMillis());
    }

    /// Returns whether the cluster accepts a key of this length. No command reports the limit, so this method
    /// probes with `EXISTS` whenever earlier probes do not decide the case.
    private boolean isShortEnough(Key key) throws CommandFailed, InterruptedException {
        // The limit applies to the name alone, without the prefix that encodes the database.
        int length = key.length() - key.nameOffset();
        if (length > longestAcceptedKeyLength && length < shortestRejectedKeyLength) {
            if (session.send(TargetCommand.forKey(key, "EXISTS")) instanceof Reply.Failure) {
                shortestRejectedKeyLength = length;
            } else {
                longestAcceptedKeyLength = length;
            }
        }
        return length <= longestAcceptedKeyLength;
    }

    /// Returns the reason why the key or its value does not fit, or null if both fit.
    public @Nullable String misfitReason(DumpedKey key, String source) throws CommandFailed, InterruptedException {
        String reason = nameMisfitReason(key.key());
        TargetNamespace namespace = cluster.namespaceOf(key.key());
        if (reason != null) {
            return reason;
        } else if (namespace.isLeaderless()
                && key.siblings().stream().anyMatch(sibling -> sibling.length() > cluster.valueBytesMax())) {
            return "a sibling that is larger than murmur.redis.value-bytes-max";
        } else if (namespace.isRaft()
                && source.equals("raft")
                && limits.isSmallPayload(key.payload().length())) {
            // Murmur does not compress payloads, so the payload length is enough to decide. The most common kind of
            // restore thus needs no decoding.
            return null;
        }
        try {
            return valueMisfitReason(key, Payloads.content(key.payload().bytes()), namespace, source);
        } catch (MalformedBytes malformed) {
            return malformed.getMessage();
        }
    }

    /// Returns the ways in which a key that fits will behave differently than in the source.
    List<String> differences(DumpedKey key, String source) {
        TargetNamespace namespace = cluster.namespaceOf(key.key());
        boolean hadAllCommands = source.equals(SOURCE_REDIS) || source.equals("raft");
        List<String> differences = new ArrayList<>();
        if (namespace.isLeaderless() && (hadAllCommands || source.equals("paxos"))) {
            differences.add(
                    "a key for " + describe(namespace) + ", which has no locks, and needs conditions = best-effort for"
                            + " scripts, most transactions, conditional writes, and"
                            + " commands such as APPEND and SETBIT");
        } else if (!namespace.isRaft() && hadAllCommands) {
            differences.add("a key for " + describe(namespace)
                    + ", which has no transactions, and no atomic commands on" + " several keys");
        }
        if (!namespace.isLeaderless() && !key.siblings().isEmpty()) {
            differences.add("a key with siblings, which keeps only the value that GET returned");
        }
        String readLimit = namespace.isRaft() ? describeReadLimit(key.payload().bytes()) : null;
        if (readLimit != null) {
            differences.add(readLimit);
        }
        if (source.equals(SOURCE_REDIS)) {
            differences.addAll(Payloads.losses(key.payload().bytes()));
        }
        return differences;
    }

    /// Describes the limit that prevents reading a value of a `raft` namespace with one command. Returns null if the
    /// value is within the limits.
    private @Nullable String describeReadLimit(byte[] payload) {
        int stringBytesMax = Math.clamp(cluster.valueBytesMax(), STRING_READ_BYTES_MIN, REPLY_BYTES_MAX);
        if (!Payloads.mayUnpackBeyond(payload, stringBytesMax)) {
            return null;
        }
        Content content = Payloads.decodeOrNull(payload);
        if (content instanceof Content.Text(var text)) {
            return text.length() > stringBytesMax
                    ? "a string above " + Texts.bytes(stringBytesMax) + ", which GET refuses; read it with GETRANGE"
                    : null;
        }
        return content != null && bytesOf(content) > REPLY_BYTES_MAX
                ? "a collection above " + Texts.bytes(REPLY_BYTES_MAX) + ", which can be read only in parts"
                : null;
    }

    /// Returns the total length of the strings in a value.
    static long bytesOf(Content content) {
        return stringsOf(content).mapToLong(Value::length).sum();
    }

    private @Nullable String valueMisfitReason(DumpedKey key, Content content, TargetNamespace namespace, String source)
            throws CommandFailed, InterruptedException {
        if (namespace.isLeaderless()) {
            String unsupported = unsupportedIfLeaderless(content, source);
            if (unsupported != null) {
                return unsupported + ", which " + describe(namespace) + " cannot hold";
            } else if ((content instanceof Content.ExpiringHash || content instanceof Content.Items)
                    && !cluster.hasLeaderlessCommands()) {
                return (content instanceof Content.Items ? "a list" : "a hash whose fields expire") + ", which "
                        + describe(namespace) + " cannot hold until all members are upgraded";
            }
        }
        return limits.misfitReason(key, content);
    }

    private @Nullable String unsupportedIfLeaderless(Content content, String source) {
        return switch (content) {
            case Content.Items(var items) -> describeExcess(items.size(), source);
            case StreamContent _ -> "a stream";
            case Content.ExpiringHash _, Content.Elements _ when cluster.hasLeaderlessCommands() -> null;
            case Content.ExpiringHash(var fields, _) -> describeExcess(fields.size(), source);
            case Content.Elements(_, var elements) -> describeExcess(elements.size(), source);
            case Content.Text _, Content.Unsupported _ -> null;
        };
    }

    private static @Nullable String describeExcess(int elements, String source) {
        // A merge can take a collection beyond the limit.
        boolean wasLeaderless = source.equals("active") || source.equals("passive");
        return elements > TargetNamespace.LEADERLESS_ELEMENTS_MAX && !wasLeaderless
                ? "a collection of more than 10,000 elements"
                : null;
    }

    static Stream<Value> stringsOf(Content content) {
        return switch (content) {
            case Content.Text(var value) -> Stream.of(value);
            case Content.Items(var items) -> items.stream();
            case Content.Elements(_, var elements) -> stringsOf(elements);
            case Content.ExpiringHash(var elements, _) -> stringsOf(elements);
            case StreamContent stream ->
                Stream.concat(
                        stream.entries().stream().flatMap(entry -> entry.fieldsAndValues().stream()),
                        stream.groups().stream()
                                .flatMap(group -> Stream.concat(
                                        Stream.of(group.name()),
                                        group.consumers().stream().map(StreamContent.Consumer::name))));
            case Content.Unsupported _ -> Stream.empty();
        };
    }

    private static Stream<Value> stringsOf(Map<Value, Value> elements) {
        return Stream.concat(elements.keySet().stream(), elements.values().stream());
    }

    static String describe(TargetNamespace namespace) {
        return "the " + namespace.protocol() + " namespace \"" + namespace.name() + "\"";
    }
}
