package io.murmur.backup.export;

import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.LibraryLoader;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes all keys and libraries of functions of a cluster as an RDB file. `murmur export` calls this class.
///
/// @param streamFormat `old` or `new`; null if the user has not chosen an encoding for streams
public record RdbExport(@Nullable String streamFormat) {

    /// The oldest Redis release that can open each RDB version.
    private static final Map<Integer, String> REDIS_BY_VERSION = Map.of(9, "5.0", 10, "7.0", 11, "7.2", 12, "7.4");

    /// Writes the file. Returns a summary for the user, which the caller prints directly after the file name.
    public String write(ClusterReader cluster, FileChannel channel)
            throws IOException, CommandFailed, InterruptedException {
        cluster.announce("export");
        RdbFileSink sink = new RdbFileSink(channel, "new".equals(streamFormat));
        List<Value> libraries = cluster.libraries();
        libraries.forEach(sink::addLibrary);
        cluster.read(sink);
        RdbFileSink.Counts counts = sink.finish();
        List<String> lines = new ArrayList<>();
        String librariesText = libraries.isEmpty() ? "" : " and " + LibraryLoader.count(libraries.size());
        lines.add(" has " + KeyNames.count(counts.keys()) + librariesText + ". It needs "
                + describeCompatibleServers(sink) + ".");
        if (counts.conflicts() > 0) {
            lines.add(KeyNames.count(counts.conflicts())
                    + " had concurrent values. The file has the one that GET returns.");
        }
        for (FeedPosition feed : cluster.feeds()) {
            lines.add("Later changes follow " + feed.position() + " in the stream " + feed.stream()
                    + (feed.included().isEmpty()
                            ? "."
                            : ", except the transactions " + String.join(", ", feed.included()) + "."));
        }
        lines.addAll(cluster.warnings());
        return String.join("\n", lines) + "\n";
    }

    /// Returns a description of the servers that can read the file.
    ///
    /// @throws CommandFailed if the file would crash some servers, and the user has not chosen a stream format
    private String describeCompatibleServers(RdbFileSink sink) throws CommandFailed {
        String oldestRedis = "Redis " + REDIS_BY_VERSION.get(sink.rdbVersion()) + " or later";
        // Most streams have the same encoding in all versions. The user must choose only if one does not.
        Key streamKey = sink.versionDependentStream();
        if (streamKey == null) {
            return oldestRedis;
        } else if (streamFormat == null) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "nothing was exported, because old and new servers encode an entry of the stream "
                            + KeyNames.printable(streamKey.toString())
                            + " differently, and crash on the other form. Add"
                            + " --stream-format new for Redis 8.8, Valkey 9.1 and later, or --stream-format old");
        }
        return streamFormat.equals("new")
                ? "Redis 8.8, Valkey 9.1 or later, and can crash older servers"
                : oldestRedis + ", and can crash Redis 8.8, Valkey 9.1 and later";
    }
}
