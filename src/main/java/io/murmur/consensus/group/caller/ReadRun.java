package io.murmur.consensus.group.caller;

import io.murmur.consensus.group.message.GroupMessage.Answered;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Lookups;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A pipeline of short reads that the leader on the client's own node executes as one unit. It holds their replies
/// until the leader is confirmed. [ReadRuns] explains the rules. Used only on the shard's thread.
public final class ReadRun {

    /// Fewer reads save too little to risk executing them twice.
    static final int READS_MIN = 4;

    static final int READS_MAX = 256;
    static final long REPLY_BYTES_MAX = 128 << 10;

    /// The longest execution. A longer pipeline has to take turns with other connections.
    static final long RUN_NANOS_MAX = 2_000_000;

    private static final long REQUEST_BYTES_MAX = 1 << 10;

    /// The commands that only read, and whose work does not grow with the size of a collection.
    private static final NameTable<Boolean> SHORT_READS = tableOf(List.of(
            "GET",
            "MGET",
            "STRLEN",
            "EXISTS",
            "TYPE",
            "TTL",
            "PTTL",
            "HGET",
            "HMGET",
            "HEXISTS",
            "SISMEMBER",
            "SCARD",
            "ZSCORE",
            "ZCARD",
            "LLEN"));

    final List<GroupRequest> requests;
    final int timeoutMillis;
    final long submittedNanos;
    /// Tells when the request to confirm the leader left this node.
    final Departure departure;

    private final AttemptId id;
    private final Reply[] replies;
    private final long[] ranNanos;
    private long replyBytes;
    private @Nullable Lookups lookups;

    ReadRun(AttemptId id, List<GroupRequest> requests, int timeoutMillis, long submittedNanos, Departure departure) {
        this.id = id;
        this.requests = requests;
        this.timeoutMillis = timeoutMillis;
        this.submittedNanos = submittedNanos;
        this.departure = departure;
        this.replies = new Reply[requests.size()];
        this.ranNanos = new long[requests.size()];
    }

    private static NameTable<Boolean> tableOf(List<String> names) {
        NameTable<Boolean> table = new NameTable<>(names.size());
        names.forEach(name -> table.put(name, true));
        return table;
    }

    /// Returns whether consecutive requests of one connection qualify for a run.
    public static boolean accepts(List<GroupRequest> requests) {
        if (requests.size() < READS_MIN || requests.size() > READS_MAX) {
            return false;
        }
        for (int i = 0; i < requests.size(); i++) {
            if (!(requests.get(i).operation() instanceof GroupOperation.Command(var command))
                    || command.weight() > REQUEST_BYTES_MAX
                    || SHORT_READS.get(command.bytesAt(0)) == null) {
                return false;
            }
        }
        return true;
    }

    /// Returns the id under which the leader reports that the replies may be delivered. It never leaves this node.
    public AttemptId id() {
        return id;
    }

    long connection() {
        return requests.getFirst().connection();
    }

    long replyBytes() {
        return replyBytes;
    }

    /// Returns the first key of each read.
    public List<Key> keys() {
        List<Key> keys = new ArrayList<>(requests.size());
        for (GroupRequest request : requests) {
            Request command = ((GroupOperation.Command) request.operation()).command();
            if (command.size() > 1) {
                keys.add(Key.inDatabase(request.client().database(), command.bytesAt(1)));
            }
        }
        return keys;
    }

    /// Executes the reads in order, and times each one. Throws what [Engine#runOrAbortIfUnknown] throws.
    ///
    /// @return false if a read has changed something, such as an expired key, or if the run has exceeded a limit
    public boolean execute(Engine engine, Workspace workspace, long startNanos, LongSupplier runningNanos) {
        long previousNanos = startNanos;
        long bytes = 0;
        for (int i = 0; i < replies.length; i++) {
            GroupRequest request = requests.get(i);
            Request command = ((GroupOperation.Command) request.operation()).command();
            Reply reply = engine.runOrAbortIfUnknown(command, workspace, request.client());
            long nanos = runningNanos.getAsLong();
            replies[i] = reply;
            ranNanos[i] = nanos - previousNanos;
            previousNanos = nanos;
            bytes += Replies.estimateBytes(reply);
            if (workspace.changedBytes() != 0 || bytes > REPLY_BYTES_MAX || nanos - startNanos > RUN_NANOS_MAX) {
                return false;
            }
        }
        workspace.checkChangeLimit(bytes);
        replyBytes = bytes;
        lookups = workspace.lookups();
        return true;
    }

    /// Delivers the replies. Each read has its own execution time, and the rest of the run counts as its queueing.
    void answer(Answered confirmation, CallerStep step) {
        Objects.requireNonNull(lookups).report();
        Served run = Served.of(id.caller().node(), confirmation);
        long busyNanos = run.queuedNanos() + run.ranNanos();
        for (int i = 0; i < replies.length; i++) {
            long ownNanos = Math.min(ranNanos[i], busyNanos);
            step.answer(
                    requests.get(i).id(),
                    replies[i],
                    new Served(
                            run.leader(), run.nanos(), busyNanos - ownNanos, ownNanos, 0, List.of(), run.logIndex()));
        }
    }
}
