package io.murmur.examples.mirror;

import io.murmur.client.ChangeFeed;
import io.murmur.client.MurmurClient;
import io.murmur.client.data.Change;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/// Keeps database 0 of a namespace in step in a second cluster, where the namespace must use `raft` in one group.
///
/// Each batch of changes is applied in one transaction together with its position. After a crash, no change is
/// therefore lost or applied twice. Fences are not copied.
public final class Mirror {

    private Mirror() {}

    /// Takes the URLs of the source and of the copy, and the name of the namespace.
    public static void main(String[] arguments) throws InterruptedException {
        if (arguments.length != 3) {
            System.err.println("Usage: Mirror SOURCE-URL COPY-URL NAMESPACE");
            System.exit(2);
        }
        String positionKey = arguments[2] + ":mirror-position";
        try (MurmurClient source = MurmurClient.connect(arguments[0]);
                MurmurClient copy = MurmurClient.connect(arguments[1])) {
            ChangeFeed feed =
                    source.changes(arguments[2], Objects.requireNonNullElse(copy.get(positionKey), ChangeFeed.OLDEST));
            while (true) {
                copyNext(feed, copy, positionKey);
            }
        }
    }

    /// Applies the next changes, and returns their number.
    public static int copyNext(ChangeFeed feed, MurmurClient copy, String positionKey) throws InterruptedException {
        List<Change> changes = feed.poll(Duration.ofSeconds(5));
        if (!changes.isEmpty()) {
            copy.transaction(transaction -> {
                changes.stream()
                        .filter(change ->
                                change.database() == 0 && !change.command().startsWith("KV."))
                        .forEach(change -> transaction.add(change.effect().toArray()));
                transaction.set(positionKey, feed.position());
            });
        }
        return changes.size();
    }
}
