package io.murmur.backup.export;

import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.TargetCluster;
import io.murmur.cluster.ring.Partitions;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Reads keys by name for a move of keys, with `KV.MOVE DUMP`. Not thread-safe.
public final class NamedKeyReader implements AutoCloseable {

    private static final int ATTEMPTS_MAX = 60;
    private static final long RETRY_MILLIS = 500;

    private final MoveReads move;
    private final BackupCalls calls;
    private final Layout layout;
    private final Layout.Namespace namespace;
    private final ReadThrottle throttle;
    private final long run;

    public NamedKeyReader(
            TargetCluster cluster, ClusterReader reader, Layout.Namespace namespace, ReadThrottle throttle, long run) {
        this.move = new MoveReads(cluster, true);
        this.calls = new BackupCalls(reader.session());
        this.layout = reader.layout();
        this.namespace = namespace;
        this.throttle = throttle;
        this.run = run;
    }

    /// Returns the order in which the namespace stores its keys. Reading in this order loads each block only once.
    public Comparator<Key> storageOrder() {
        Partitions partitions = new Partitions(namespace.groups().size() == 1 ? 1 : layout.partitions());
        return Comparator.<Key>comparingInt(partitions::of).thenComparing(Comparator.naturalOrder());
    }

    /// Passes those of the keys that exist to `sink`, in any order.
    public void read(List<Key> keys, KeySink sink) throws IOException, CommandFailed, InterruptedException {
        for (int from = 0; from < keys.size(); ) {
            List<Key> batch = keys.subList(from, Math.min(keys.size(), from + move.keysAtOnce()));
            from += batch.size();
            move.send(requestFor(batch), reply -> {
                List<Reply> replies = reply instanceof Reply.Array(var elements) ? elements : dump(batch);
                for (int i = 0; i < batch.size(); i++) {
                    readOne(batch.get(i), replies.get(i), sink);
                }
            });
        }
        while (!move.isIdle()) {
            move.receiveOldest();
        }
    }

    private List<Object> requestFor(List<Key> keys) {
        return Stream.<Object>concat(
                        Stream.of("KV.MOVE", "DUMP", run), keys.stream().map(Key::bytes))
                .toList();
    }

    private List<Reply> dump(List<Key> keys) throws CommandFailed, InterruptedException {
        return Resp.elements(calls.session().sendOrThrow(0, requestFor(keys).toArray()));
    }

    /// Retries a failed read by itself, because the keys may have been too large to be read together.
    private void readOne(Key key, Reply first, KeySink sink) throws IOException, CommandFailed, InterruptedException {
        Reply reply = first;
        for (int attempt = 0; !isRead(key, reply, sink); attempt++) {
            if (attempt == ATTEMPTS_MAX) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "the key " + KeyNames.printable(key.toString()) + " cannot be read: " + Resp.text(reply));
            }
            Pause.millis(attempt == 0 ? 0 : RETRY_MILLIS);
            reply = dump(List.of(key)).getFirst();
        }
    }

    private boolean isRead(Key key, Reply reply, KeySink sink) throws IOException, CommandFailed, InterruptedException {
        DumpedKey dumped = reply instanceof Reply.Array(var fields) ? PagedReader.keyOf(fields) : null;
        if (reply instanceof Reply.Int(var group) && namespace.isRaft()) {
            try {
                new CutReader(calls, namespace, List.of(group), throttle).readKey(key, sink);
            } catch (BackupCalls.CutLost _) {
                return false;
            }
        } else if (reply instanceof Reply.Int(var partition)) {
            dumped = new PagedReader(calls, layout, namespace, throttle, true).readLarge(key.bytes(), (int) partition);
        }
        if (dumped != null) {
            move.onRead(dumped);
            sink.add(dumped);
        }
        return !(reply instanceof Reply.Failure);
    }

    @Override
    public void close() {
        move.close();
    }
}
