package io.murmur.consensus.group.caller;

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
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Short reads that the replica on their own node executes as one unit. It holds their replies until the leader has
/// confirmed them. [ReadRuns] explains the rules. Used only on the shard's thread.
public final class ReadRun {

    /// Fewer reads save too little to risk executing them twice.
    public static final int READS_MIN = 4;

    public static final int READS_MAX = 256;
    static final long REPLY_BYTES_MAX = 128 << 10;

    /// The longest execution. A longer pipeline has to take turns with other connections.
    static final long RUN_NANOS_MAX = 2_000_000;

    private static final int READS_PER_CLOCK_READ = 16;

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
    private long ranNanos;
    private long replyBytes;

    /// Null unless a follower has executed the run.
    private @Nullable ReadBasis basis;

    private @Nullable Lookups lookups;

    ReadRun(AttemptId id, List<GroupRequest> requests, int timeoutMillis, long submittedNanos, Departure departure) {
        this.id = id;
        this.requests = requests;
        this.timeoutMillis = timeoutMillis;
        this.submittedNanos = submittedNanos;
        this.departure = departure;
        this.replies = new Reply[requests.size()];
    }

    static NameTable<Boolean> tableOf(List<String> names) {
        NameTable<Boolean> table = new NameTable<>(names.size());
        names.forEach(name -> table.put(name, true));
        return table;
    }

    /// Returns whether all requests may be in a run.
    public static boolean areShortReads(List<GroupRequest> requests) {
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

    /// Returns whether the reads come from several connections.
    public boolean isShared() {
        return isShared(requests);
    }

    static boolean isShared(List<GroupRequest> reads) {
        for (int i = 1; i < reads.size(); i++) {
            if (reads.get(i).connection() != reads.get(i - 1).connection()) {
                return true;
            }
        }
        return false;
    }

    public int size() {
        return replies.length;
    }

    /// Records that a follower has executed the run.
    public void setBasis(ReadBasis state) {
        basis = state;
    }

    @Nullable
    ReadBasis basis() {
        return basis;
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

    /// Executes the reads in order. Throws what [Engine#runOrAbortIfUnknown] throws.
    ///
    /// @return false if a read has changed something, such as an expired key, or if the run has exceeded a limit
    public boolean execute(Engine engine, Workspace workspace, long startNanos, LongSupplier runningNanos) {

        long bytes = 0;
        for (int i = 0; i < replies.length; i++) {
            GroupRequest request = requests.get(i);
            Request command = ((GroupOperation.Command) request.operation()).command();
            Reply reply = engine.runOrAbortIfUnknown(command, workspace, request.client());
            replies[i] = reply;
            bytes += Replies.estimateBytes(reply);
            if ((i + 1) % READS_PER_CLOCK_READ == 0 || i + 1 == replies.length) {
                ranNanos = runningNanos.getAsLong() - startNanos;
            }
            if (workspace.changedBytes() != 0 || bytes > REPLY_BYTES_MAX || ranNanos > RUN_NANOS_MAX) {
                return false;
            }
        }
        workspace.checkChangeLimit(bytes);
        replyBytes = bytes;
        lookups = workspace.lookups();
        return true;
    }

    /// Delivers the replies. Each read gets the mean execution time, and the rest of the run counts as its queueing.
    ///
    /// @param confirmation the times of the leader, or of the request for its read index
    void answer(Served confirmation, CallerStep step) {
        Objects.requireNonNull(lookups).report();
        long localNanos = basis == null ? 0 : ranNanos;
        long busyNanos = localNanos + confirmation.queuedNanos() + confirmation.ranNanos();
        long ownNanos = Math.min(ranNanos / replies.length, busyNanos);
        step.answerAll(
                requests,
                Arrays.asList(replies),
                new Served(
                        confirmation.leader(),
                        localNanos + confirmation.nanos(),
                        busyNanos - ownNanos,
                        ownNanos,
                        confirmation.linkNanos(),
                        List.of(),
                        confirmation.logIndex()));
    }
}
