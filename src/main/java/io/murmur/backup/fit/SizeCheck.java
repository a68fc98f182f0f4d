package io.murmur.backup.fit;

import io.murmur.backup.load.Payloads;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.keyspace.LockText;
import io.murmur.machine.Key;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Adds up the keys that a restore or an import would load, and compares them with the size limits of the cluster's
/// namespaces and databases. Not thread-safe.
///
/// Sizes are approximate, and the cluster may have some of the keys already. So this class fails a command only if
/// the keys clearly exceed a limit by themselves. If they merely may not fit, it warns.
public final class SizeCheck {

    /// Matches a line of `INFO sizes` that has a limit.
    private static final Pattern LIMITED = Pattern.compile(
            "^(?<kind>namespace|database)_(?<name>[^:]+):bytes=(?<bytes>\\d+),.*"
                    + "size_max=(?<max>[1-9]\\d*),when_full=(?<whenFull>[a-z-]+)",
            Pattern.MULTILINE);

    /// A cluster can grow somewhat beyond a limit, and its backup may then fit into the same limit again.
    private static final double TOLERANCE = 1.1;

    /// A namespace or a database that has a size limit.
    private static final class Limit {
        private final long usedBytes;
        private final long bytesMax;
        private final String whenFull;
        private long addedBytes;
        private long addedUnevictableBytes;

        Limit(MatchResult line) {
            this.usedBytes = Long.parseLong(line.group("bytes"));
            this.bytesMax = Long.parseLong(line.group("max"));
            this.whenFull = line.group("whenFull");
        }
    }

    private final TargetCluster cluster;
    /// The limits by names such as "namespace default" and "database 0".
    private final Map<String, Limit> limits = new LinkedHashMap<>();

    private SizeCheck(TargetCluster cluster, String sizes) {
        this.cluster = cluster;
        LIMITED.matcher(sizes)
                .results()
                .forEach(line -> limits.put(line.group("kind") + " " + line.group("name"), new Limit(line)));
    }

    /// Asks the cluster for its limits. If the user may not send `INFO`, the check knows no limits.
    public static SizeCheck of(TargetCluster cluster, TargetSession session)
            throws CommandFailed, InterruptedException {
        return new SizeCheck(cluster, Resp.text(session.sendOptional("INFO", "sizes")));
    }

    /// Counts a key that would be loaded. Its value is decoded only if a limit applies to it.
    void add(DumpedKey dumped) {
        if (limits.isEmpty()) {
            return;
        }
        Key key = dumped.key();
        List<Limit> applicable = Stream.of(
                        "namespace " + cluster.namespaceOf(key).name(), "database " + key.database())
                .map(limits::get)
                .filter(Objects::nonNull)
                .toList();
        Content content = applicable.isEmpty()
                ? null
                : Payloads.decodeOrNull(dumped.payload().bytes());
        long bytes = key.length() - key.nameOffset() + (content == null ? 0 : Fit.bytesOf(content));
        for (Limit limit : applicable) {
            limit.addedBytes += bytes;
            limit.addedUnevictableBytes += cluster.mayEvict(dumped) && !isLoadedAsLock(dumped, content) ? 0 : bytes;
        }
    }

    /// A payload does not say whether its string is a lock, so eviction spares all that may be one.
    private boolean isLoadedAsLock(DumpedKey dumped, @Nullable Content content) {
        return dumped.expiresAt() != DumpedKey.NEVER
                && !cluster.namespaceOf(dumped.key()).isLeaderless()
                && content instanceof Content.Text(var text)
                && LockText.matches(text.bytes());
    }

    /// Returns a warning for each limit that the keys may reach.
    List<String> warnings() {
        return limits.entrySet().stream()
                .filter(entry -> entry.getValue().addedBytes > 0
                        && entry.getValue().usedBytes + entry.getValue().addedBytes > entry.getValue().bytesMax)
                .map(entry -> warningOf(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static String warningOf(String name, Limit limit) {
        return "Warning: the " + name + " has " + Texts.bytes(limit.usedBytes) + " and gets up to "
                + Texts.bytes(limit.addedBytes) + " more, but its limit is size-max = " + Texts.bytes(limit.bytesMax)
                + " with when-full = " + limit.whenFull + ".";
    }

    /// Checks that no limit is certain to stop the load halfway.
    ///
    /// @param replaces whether existing keys are overwritten. Otherwise it is known only for an empty namespace or
    ///     database that all keys are written.
    /// @throws CommandFailed if keys that cannot be evicted exceed a limit
    void requireRoom(boolean replaces) throws CommandFailed {
        for (Map.Entry<String, Limit> entry : limits.entrySet()) {
            Limit limit = entry.getValue();
            if ((replaces || limit.usedBytes == 0)
                    && limit.addedUnevictableBytes > TOLERANCE * Math.max(limit.bytesMax, limit.usedBytes)) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "the keys exceed the size limit of the " + entry.getKey()
                                + "; nothing was written. Raise size-max with murmur plan to more than "
                                + Texts.bytes(limit.addedUnevictableBytes));
            }
        }
    }
}
