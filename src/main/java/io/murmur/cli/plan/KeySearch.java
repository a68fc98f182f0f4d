package io.murmur.cli.plan;

import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Scans a cluster for a key that a change of namespaces would hide. It changes nothing, and works with every
/// release. It only gives an early error: the plan searches again after it has blocked the keys.
final class KeySearch {

    /// A larger cluster is not searched to the end.
    private static final Duration TIME_MAX = Duration.ofSeconds(20);

    private static final String START = "0";

    private final RedisConnection connection;
    private final List<String> existing;
    private final List<String> mustBeEmpty;
    private final long deadlineNanos = System.nanoTime() + TIME_MAX.toNanos();

    private KeySearch(RedisConnection connection, List<String> existing, List<String> mustBeEmpty) {
        this.connection = connection;
        this.existing = existing;
        this.mustBeEmpty = mustBeEmpty;
    }

    /// Returns the refusal for the first key of a namespace in `mustBeEmpty`, or null if no key was found.
    ///
    /// @param connection a connection to a plain port
    static @Nullable String findRefusal(RedisConnection connection, ClusterFacts cluster, List<String> mustBeEmpty)
            throws IOException {
        KeySearch search =
                new KeySearch(connection, SettingsText.namesIn(cluster.rules().settings()), mustBeEmpty);
        for (int database = 0; database < (cluster.hasDatabases() ? Key.DATABASES : 1); database++) {
            String namespace = search.searchDatabase(database);
            if (namespace != null) {
                return RuleChanges.hiddenKeysMessage(cluster.rules(), namespace, database);
            }
        }
        return null;
    }

    private @Nullable String searchDatabase(int database) throws IOException {
        var _ = call(connection, "SELECT", "" + database);
        String cursor = START;
        do {
            List<Reply> page = Resp.elements(call(connection, "SCAN", cursor, "COUNT", "1000"));
            for (Reply key : Resp.elements(page.getLast())) {
                String namespace = hidingNamespace(Resp.text(key), existing, mustBeEmpty);
                if (namespace != null) {
                    return namespace;
                }
            }
            cursor = Resp.text(page.getFirst());
        } while (!cursor.equals(START) && System.nanoTime() - deadlineNanos < 0);
        return null;
    }

    /// Returns the namespace of `mustBeEmpty` whose change would hide the key, or null if there is none.
    static @Nullable String hidingNamespace(String key, List<String> existing, List<String> mustBeEmpty) {
        String prefix = key.substring(0, Math.max(0, key.indexOf(':')));
        String namespace = existing.contains(prefix) || mustBeEmpty.contains(prefix) ? prefix : RuleChanges.DEFAULT;
        return mustBeEmpty.contains(namespace) ? namespace : null;
    }

    /// Sends a command, and throws its error.
    static Reply call(RedisConnection connection, String... command) throws IOException {
        Reply reply = connection.call(command);
        if (reply instanceof Reply.Failure failure) {
            throw new IOException(command[0] + " failed: " + failure.text());
        }
        return reply;
    }
}
