package io.murmur.backup.migrate.follow;

import io.murmur.backup.load.TargetCluster;
import io.murmur.tool.redis.RedisConnection;
import io.murmur.tool.redis.Words;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Notes which keys clients change in the cluster after the cut-over, since these no longer equal those of Redis. It
/// uses `CLIENT TRACKING ... BCAST`, which names keys without their database.
public final class ClientWrites implements AutoCloseable {

    private final KeyFilter names = new KeyFilter();
    private final List<RedisConnection> connections = new CopyOnWriteArrayList<>();
    private volatile boolean isListening;
    private volatile boolean isRecording;
    private volatile boolean hasGap;

    /// Begins to listen. If that fails, the result is not [complete][#isComplete].
    public void listen(TargetCluster cluster) {
        try {
            connections.add(cluster.connect());
            connections.add(cluster.connect());
            RedisConnection subscriber = connections.getFirst();
            String id = Words.text(subscriber.ask("CLIENT", "ID"));
            subscriber.ask("SUBSCRIBE", "__redis__:invalidate");
            isListening = connections.getLast().ask("CLIENT", "TRACKING", "ON", "REDIRECT", id, "BCAST")
                    instanceof Reply.Simple;
            Thread.startVirtualThread(() -> receive(subscriber));
        } catch (IOException _) {
            isListening = false;
        }
    }

    /// Notes the changes from now on. It is separate from [#listen], which takes time.
    public void record() {
        isRecording = true;
    }

    private void receive(RedisConnection subscriber) {
        try {
            while (isListening) {
                Reply keys = Words.elements(subscriber.receive()).getLast();
                if (isRecording) {
                    note(Words.elements(keys));
                }
            }
        } catch (IOException _) {
            isListening = false;
        }
    }

    /// A message without keys stands for all keys.
    private void note(List<Reply> keys) {
        keys.forEach(name -> names.add(Key.ofOwned(((Reply.Bulk) name).bytes())));
        if (keys.isEmpty()) {
            hasGap = true;
        }
    }

    boolean mayHaveChanged(Key key) {
        return names.mayContain(Key.ofOwned(key.name()));
    }

    /// Whether no change can have been missed.
    boolean isComplete() {
        return isListening && !hasGap;
    }

    @Override
    public void close() {
        connections.forEach(RedisConnection::close);
    }
}
