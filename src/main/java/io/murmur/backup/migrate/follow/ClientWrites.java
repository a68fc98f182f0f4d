package io.murmur.backup.migrate.follow;

import io.murmur.backup.load.TargetCluster;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Records the keys that clients change in the cluster after the cut-over, at which the cluster takes over from
/// Redis. [Comparison] must not report these keys when they differ from Redis.
///
/// This class uses `CLIENT TRACKING ... BCAST`, whose notifications name keys without their database.
public final class ClientWrites implements AutoCloseable {

    private final KeyFilter changedKeys = new KeyFilter();
    private final List<RedisConnection> connections = new CopyOnWriteArrayList<>();
    private volatile boolean isListening;
    private volatile boolean isRecording;
    private volatile boolean hasMissedChanges;

    /// Subscribes to the notifications. If that fails, [#isComplete] returns false.
    public void listen(TargetCluster cluster) {
        try {
            // The first connection receives the notifications. The second enables tracking and redirects them to the
            // first.
            connections.add(cluster.connect());
            connections.add(cluster.connect());
            RedisConnection subscriber = connections.getFirst();
            String id = Resp.text(subscriber.call("CLIENT", "ID"));
            subscriber.call("SUBSCRIBE", "__redis__:invalidate");
            isListening = connections.getLast().call("CLIENT", "TRACKING", "ON", "REDIRECT", id, "BCAST")
                    instanceof Reply.Simple;
            Thread.startVirtualThread(() -> receive(subscriber));
        } catch (IOException _) {
            isListening = false;
        }
    }

    /// Starts to record changes. This step is separate from [#listen], because subscribing takes time.
    public void startRecording() {
        isRecording = true;
    }

    private void receive(RedisConnection subscriber) {
        try {
            while (isListening) {
                Reply keys = Resp.elements(subscriber.receive()).getLast();
                if (isRecording) {
                    recordKeys(Resp.elements(keys));
                }
            }
        } catch (IOException _) {
            isListening = false;
        }
    }

    /// Records the keys of one notification. A notification without keys means that any key may have changed.
    private void recordKeys(List<Reply> keys) {
        keys.forEach(name -> changedKeys.add(Key.ofOwned(((Reply.Bulk) name).bytes())));
        if (keys.isEmpty()) {
            hasMissedChanges = true;
        }
    }

    boolean mayHaveChanged(Key key) {
        return changedKeys.mayContain(Key.ofOwned(key.name()));
    }

    /// Returns whether every change was recorded.
    boolean isComplete() {
        return isListening && !hasMissedChanges;
    }

    @Override
    public void close() {
        connections.forEach(RedisConnection::close);
    }
}
