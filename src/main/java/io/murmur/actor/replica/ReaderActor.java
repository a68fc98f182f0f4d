package io.murmur.actor.replica;

import io.murmur.actor.Inbox;
import io.murmur.actor.Outbox;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.replica.RowPage;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.message.Deadline;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.storage.ObjectTable;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The actor that serves the read requests of coordinators from durable data. It is independent of the lanes, so that
/// a read never waits for a disk sync.
///
/// Table reads may block, so the actor runs on the readers' own dispatcher. A *cache reader* serves only small objects
/// that are in memory, and passes all other requests on. It can therefore run on the thread of the connections.
public final class ReaderActor extends AbstractMatchingBehavior<ReaderActor.Command> {

    private static final int BATCH_MAX = 512;
    /// The maximum total size of the objects that are read in one batch. The coordinators then get a chance to
    /// process the objects, and to pause further reads.
    private static final int BATCH_BYTES_MAX = 4 << 20;
    private static final int SHARED_BYTES_MIN = 32 << 10;
    private static final long WAIT_MILLIS_MAX = 1_000;
    private static final long POLL_INTERVAL_NANOS = 100_000;

    public sealed interface Command {
        /// A read request from a node, which may be this node.
        ///
        /// @param arrivedNanos the arrival time on the monotonic clock
        record ReadRequest(NodeId from, ReplicaRequest.Query request, Deadline deadline, long arrivedNanos)
                implements Command {}

        /// The reads of a run.
        record Run(NodeId from, RunRequest.Queries run, Deadline deadline, long arrivedNanos)
                implements Command, Inbox.Counted {

            @Override
            public int count() {
                return run.size();
            }
        }

        /// Requests are waiting in the inbox.
        record Drain() implements Command {}
    }

    private final ReplicaDependencies dependencies;
    private final Inbox<Command> inbox;
    /// Empty unless this is a cache reader.
    private final List<Inbox<Command>> diskReaders;
    private final ObjectTable table;
    private final ObjectLoader objects;
    private final ElementReader elements;
    private final RunReader runs;
    private final Outbox outbox;
    private final Logger log;
    private long loadedBytes;
    private @Nullable SharedRead lastLargeRead;

    /// A large object that also serves the requests which had arrived before it was read. It has every write that was
    /// acknowledged before they were sent.
    private record SharedRead(Key key, long epoch, long beganNanos, StoredObject object) {

        boolean serves(ReplicaRequest.Read request, long arrivedNanos) {
            return arrivedNanos - beganNanos < 0
                    && request.routing().epoch() == epoch
                    && request.key().equals(key);
        }
    }

    public static Behavior<Command> create(ReplicaDependencies dependencies, Inbox<Command> inbox) {
        return createForCache(dependencies, inbox, List.of());
    }

    /// Creates a cache reader in front of `diskReaders`.
    public static Behavior<Command> createForCache(
            ReplicaDependencies dependencies, Inbox<Command> inbox, List<Inbox<Command>> diskReaders) {
        return Behaviors.setup(context -> {
            inbox.attach(() -> context.getSelf().tell(new Command.Drain()));
            return new ReaderActor(context, dependencies, inbox, diskReaders);
        });
    }

    private ReaderActor(
            ActorContext<Command> context,
            ReplicaDependencies dependencies,
            Inbox<Command> inbox,
            List<Inbox<Command>> diskReaders) {
        super(context);
        this.diskReaders = List.copyOf(diskReaders);
        this.dependencies = dependencies;
        this.inbox = inbox;
        this.table = dependencies.dataDirectory().objects();
        this.outbox = dependencies.newOutbox();
        this.objects = new ObjectLoader(
                table,
                dependencies.statistics(),
                damaged -> outbox.send(dependencies.self().node(), damaged));
        this.elements = new ElementReader(dependencies, objects, diskReaders.isEmpty());
        this.runs = new RunReader(objects, elements, dependencies.statistics(), query -> refusalOf(query) == null);
        this.log = context.getLog();
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        elements.beginMessage();
        switch (command) {
            case Command.ReadRequest query -> answer(query);
            case Command.Run run -> answer(run);
            case Command.Drain _ -> {
                awaitCoordinators();
                loadedBytes = 0;
                inbox.drainWhile(BATCH_MAX, next -> {
                    onMessage(next);
                    return loadedBytes < BATCH_BYTES_MAX;
                });
            }
        }
        if (command instanceof Command.Drain) {
            outbox.flush();
            lastLargeRead = inbox.size() == 0 ? null : lastLargeRead;
        }
        return this;
    }

    /// Waits while the coordinators have a backlog of objects. Readers have their own threads, and could otherwise
    /// fill the memory.
    private void awaitCoordinators() {
        long deadlineNanos = dependencies.clock().now().nanosAfterMillis(WAIT_MILLIS_MAX);
        while (diskReaders.isEmpty()
                && dependencies.routes().local().isBehind()
                && !dependencies.clock().now().hasReached(deadlineNanos)) {
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
    }

    private void answer(Command.ReadRequest query) {
        Now now = dependencies.clock().now();
        if (query.deadline().hasPassed(now)) {
            dependencies.statistics().expired();
            return;
        }
        ReplicaReply reply = refusalOf(query.request());
        if (reply == null) {
            reply = diskReaders.isEmpty() ? query(query, now) : readCacheOrPassOn(query);
            if (reply == null) {
                return;
            }
            // Check again: a new epoch may have dropped the rows while they were being read.
            reply = Objects.requireNonNullElse(refusalOf(query.request()), reply);
        }

        var timing = new Outbox.RequestTiming(query.arrivedNanos(), now.nanos() - query.arrivedNanos());
        outbox.answer(query.from(), reply, timing);
    }

    private void answer(Command.Run command) {
        Now now = dependencies.clock().now();
        List<ReplicaReply> replies = runs.read(
                command,
                now,
                query -> answer(
                        new Command.ReadRequest(command.from(), query, command.deadline(), command.arrivedNanos())));
        if (!replies.isEmpty()) {
            var timing = new Outbox.RequestTiming(command.arrivedNanos(), now.nanos() - command.arrivedNanos());
            outbox.answer(command.from(), new ReplicaReply.OfRun(replies), timing);
        }
    }

    /// Returns the reply, or null if a disk reader will send it.
    private @Nullable ReplicaReply readCacheOrPassOn(Command.ReadRequest query) {
        Routing routing = query.request().routing();
        Key key = query.request() instanceof ReplicaRequest.Read read
                ? read.key()
                : query.request() instanceof ReplicaRequest.Compare compare ? compare.key() : null;
        StoredObject object = key == null ? null : objects.loadCached(routing.partition(), key);
        if (object != null) {
            return query.request() instanceof ReplicaRequest.Read read
                    ? replyWith(routing, object, read.fullBytesMax())
                    : compare((ReplicaRequest.Compare) query.request(), object);
        }
        return diskReaders.get(routing.partition() % diskReaders.size()).offer(query)
                ? null
                : new ReplicaReply.Refused(routing.correlation(), Refusal.OVERLOADED);
    }

    private @Nullable ReplicaReply refusalOf(ReplicaRequest.Query request) {
        ReplicaReply refusal = dependencies
                .decider()
                .refusalOfRead(request, dependencies.cluster().get());
        Refusal gateRefusal = dependencies.gate().readRefusal();
        return refusal == null && gateRefusal != null
                ? new ReplicaReply.Refused(request.routing().correlation(), gateRefusal)
                : refusal;
    }

    private ReplicaReply query(Command.ReadRequest query, Now now) {
        Routing routing = query.request().routing();
        return switch (query.request()) {
            case ReplicaRequest.Read read ->
                replyWith(routing, loadOrShare(read, query.arrivedNanos(), now), read.fullBytesMax());
            case ReplicaRequest.Compare compare -> compare(compare, objects.load(routing.partition(), compare.key()));
            case ReplicaRequest.ReadElement element -> Objects.requireNonNull(elements.read(element, now));
            case ReplicaRequest.ReadAfter after -> readAfter(after, routing);
            case ReplicaRequest.ListRows list -> listRows(list);
            case ReplicaRequest.Count _ ->
                new ReplicaReply.Counted(
                        routing.correlation(), dependencies.statistics().livingKeys(routing.partition()));
        };
    }

    private ReplicaReply compare(ReplicaRequest.Compare request, @Nullable StoredObject object) {
        return request.shorten(replyWith(request.routing(), object, request.fullBytesMax()));
    }

    private @Nullable StoredObject loadOrShare(ReplicaRequest.Read read, long arrivedNanos, Now now) {
        if (lastLargeRead != null && lastLargeRead.serves(read, arrivedNanos)) {
            return lastLargeRead.object();
        }
        StoredObject object = objects.load(read.routing().partition(), read.key());
        if (object != null && object.memoryBytes() >= SHARED_BYTES_MIN) {
            lastLargeRead = new SharedRead(read.key(), read.routing().epoch(), now.nanos(), object);
        }
        return object;
    }

    /// @param object null if the stored object is damaged
    private ReplicaReply replyWith(Routing routing, @Nullable StoredObject object, int fullBytesMax) {
        dependencies.statistics().recordRead();
        if (object == null) {
            return new ReplicaReply.Refused(routing.correlation(), Refusal.ROTTEN);
        }
        // An absent object is small, and its bytes are not needed.
        boolean sendsWholeObject = !object.isKnown() || object.encodedBytes() <= fullBytesMax;
        loadedBytes += object.memoryBytes();
        return sendsWholeObject
                ? new ReplicaReply.Held(routing.correlation(), object)
                : new ReplicaReply.HeldDigest(routing.correlation(), ObjectDigest.of(object));
    }

    /// Reads an object, and reports whether this replica may lack events that the client has seen.
    ///
    /// The clock is read before the object, so the object contains at least all events in that clock. A joining
    /// node always counts as behind, because its clock may cover events whose rows it handed off earlier.
    private ReplicaReply readAfter(ReplicaRequest.ReadAfter after, Routing routing) {
        boolean isBehind = dependencies.cluster().get().isJoining(routing.partition())
                || !dependencies.statistics().applied(routing.partition()).dominates(after.seen());
        // A replica that is behind always sends the whole object instead of its digest.
        ReplicaReply reply = replyWith(
                routing,
                objects.load(routing.partition(), after.key()),
                isBehind ? Integer.MAX_VALUE : after.fullBytesMax());
        return isBehind && reply instanceof ReplicaReply.Held(var correlation, var object)
                ? new ReplicaReply.HeldBehind(correlation, object)
                : reply;
    }

    private ReplicaReply listRows(ReplicaRequest.ListRows list) {
        RowPage page = new RowPage(list);
        // A small database has no keys in most partitions, so skip the scan if the key count is 0. A disk fault can
        // make the count too low. Database 0 is therefore still scanned, unless the scan would have to read the keys
        // of other databases.
        KeyCounts keys = dependencies.statistics().livingKeys(list.routing().partition());
        if (keys.in(list.database()) == 0 && (list.database() != 0 || keys.total() > 0)) {
            return page.toReply();
        }
        try {
            table.scan(
                    list.routing().partition(),
                    list.fromHash(),
                    (key, indexRow) -> page.add(key, IndexRow.decode(indexRow)));
            return page.toReply();
        } catch (IOException | MalformedBytes corrupt) {
            return damaged(list.routing(), corrupt);
        }
    }

    private ReplicaReply damaged(Routing routing, Exception corrupt) {
        dependencies.statistics().damaged();
        log.error("The index of partition {} is damaged: {}", routing.partition(), corrupt.getMessage());
        return new ReplicaReply.Refused(routing.correlation(), Refusal.ROTTEN);
    }
}
