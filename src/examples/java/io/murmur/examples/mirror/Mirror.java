package io.murmur.examples.mirror;

import io.murmur.client.ChangeFeed;
import io.murmur.client.MurmurClient;
import io.murmur.client.NotExecutedException;
import io.murmur.client.data.Change;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/// Keeps database 0 of a namespace in step in a second cluster, where the namespace must use `raft` in one group.
///
/// Each [Batch] of changes is applied in one transaction together with its position. After a crash, no change is
/// therefore lost or applied twice. Fences are not copied.
public final class Mirror {

    private final MurmurClient source;
    private final MurmurClient copy;
    private final String positionKey;
    private final String deadlinesKey;
    private final ChangeFeed feed;

    /// Continues at the position that is stored in the copy.
    public Mirror(MurmurClient source, MurmurClient copy, String namespace) {
        this.source = source;
        this.copy = copy;
        this.positionKey = namespace + ":mirror-position";
        this.deadlinesKey = namespace + ":mirror-deadlines";
        this.feed = source.changes(namespace, Objects.requireNonNullElse(copy.get(positionKey), ChangeFeed.OLDEST));
    }

    /// Takes the URLs of the source and of the copy, and the name of the namespace.
    public static void main(String[] arguments) throws InterruptedException {
        if (arguments.length != 3) {
            System.err.println("Usage: Mirror SOURCE-URL COPY-URL NAMESPACE");
            System.exit(2);
        }
        try (MurmurClient source = MurmurClient.connect(arguments[0]);
                MurmurClient copy = MurmurClient.connect(arguments[1])) {
            Mirror mirror = new Mirror(source, copy, arguments[2]);
            while (true) {
                mirror.copyNext(Duration.ofSeconds(5));
            }
        }
    }

    /// Applies the next changes, and returns their number. After an exception, continue with a new instance.
    public int copyNext(Duration wait) throws InterruptedException {
        List<Change> changes = feed.poll(wait);
        if (!changes.isEmpty()) {
            apply(changes, 0, changes.size());
        }
        return changes.size();
    }

    /// Applies the changes from index `from` to `to`, exclusive. A backlog may need several transactions.
    private void apply(List<Change> changes, int from, int to) {
        try {
            List<Object[]> commands = new Batch(source, copy, deadlinesKey).commandsFor(changes.subList(from, to));
            copy.transaction(transaction -> {
                commands.forEach(transaction::add);
                transaction.set(positionKey, feed.positionAfter(to));
            });
        } catch (NotExecutedException refused) {
            // A transaction that has too many bytes of commands fails with EXECABORT, and names the cause.
            if (to - from == 1 || !String.valueOf(refused.getMessage()).contains("TOOLARGE")) {
                throw refused;
            }
            int middle = middleOf(changes, from, to);
            apply(changes, from, middle);
            apply(changes, middle, to);
        }
    }

    /// Returns where to split changes. A transaction of the source is split only if it is too large by itself.
    private static int middleOf(List<Change> changes, int from, int to) {
        int middle = (from + to) / 2;
        for (int distance = 0; middle + distance < to; distance++) {
            for (int index : List.of(middle - distance, middle + distance)) {
                String transaction = changes.get(index).transaction();
                if (index > from
                        && (transaction == null
                                || !transaction.equals(changes.get(index - 1).transaction()))) {
                    return index;
                }
            }
        }
        return middle;
    }
}
