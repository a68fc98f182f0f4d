package io.murmur.backup.migrate.source;

import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the databases of a Redis server that may have keys. Proxies and managed services can omit databases from
/// `INFO keyspace`, so this class also probes which databases can be selected.
final class Databases {

    private static final Pattern KEYSPACE_LINE = Pattern.compile("(?m)^db(\\d{1,9}):");
    private static final int PROBED_DATABASES_MAX = 1_024;

    private Databases() {}

    static SortedSet<Integer> find(SourceServer server) throws CommandFailed, InterruptedException {
        List<Integer> listedDatabases = KEYSPACE_LINE
                .matcher(Resp.text(server.call("INFO", "keyspace")))
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .toList();
        SortedSet<Integer> databases = new TreeSet<>(listedDatabases);
        databases.add(0);
        // If even this number is accepted, a proxy ignores SELECT. Probing would then find the same keys in every
        // database.
        if (refusal(server, Integer.MAX_VALUE) == null) {
            return databases;
        }
        for (int database = 1; database < PROBED_DATABASES_MAX; database++) {
            Reply.Failure refusal = refusal(server, database);
            if (refusal == null) {
                databases.add(database);
            } else if (listedDatabases.isEmpty() && refusal.code().equals("NOPERM")) {
                // Fail, because the database may exist and there is no way to learn whether it has keys.
                server.throwIfError("SELECT or SCAN", refusal);
            } else {
                // Databases are numbered without gaps, so the first rejected number ends the search.
                break;
            }
        }
        return databases;
    }

    /// Selects and scans a database. Returns the first error, or null if both commands succeed.
    private static Reply.@Nullable Failure refusal(SourceServer server, int database)
            throws CommandFailed, InterruptedException {
        for (Reply reply :
                server.sendPipeline(List.of(Resp.request("SELECT", database), Resp.request("SCAN", 0, "COUNT", 1)))) {
            if (reply instanceof Reply.Failure failure) {
                return failure;
            }
        }
        return null;
    }
}
