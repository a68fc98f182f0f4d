package io.murmur.backup.migrate.source;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.redis.Words;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the databases of a server that may have keys. Proxies and managed services can leave them out of
/// `INFO keyspace`, so this also tries which ones can be selected.
final class Databases {

    private static final Pattern LISTED = Pattern.compile("(?m)^db(\\d{1,9}):");
    private static final int TRIED_MAX = 1_024;

    private Databases() {}

    static SortedSet<Integer> of(SourceServer server) throws CommandFailed, InterruptedException {
        List<Integer> listed = LISTED.matcher(Words.text(server.ask("INFO", "keyspace")))
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .toList();
        SortedSet<Integer> found = new TreeSet<>(listed);
        found.add(0);
        // A proxy that ignores SELECT would show the same keys in every database.
        if (refusal(server, Integer.MAX_VALUE) == null) {
            return found;
        }
        for (int database = 1; database < TRIED_MAX; database++) {
            Reply.Failure refusal = refusal(server, database);
            if (refusal == null) {
                found.add(database);
            } else if (listed.isEmpty() && refusal.code().equals("NOPERM")) {
                // The database may exist, and nothing tells whether it has keys.
                server.required("SELECT or SCAN", refusal);
            } else {
                break;
            }
        }
        return found;
    }

    private static Reply.@Nullable Failure refusal(SourceServer server, int database)
            throws CommandFailed, InterruptedException {
        for (Reply reply :
                server.exchange(List.of(Words.request("SELECT", database), Words.request("SCAN", 0, "COUNT", 1)))) {
            if (reply instanceof Reply.Failure failure) {
                return failure;
            }
        }
        return null;
    }
}
