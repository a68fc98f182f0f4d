package io.murmur.sim.spec;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.engine.keys.Contents;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.ContentWrite;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.execution.Program;
import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.execution.QueryResult;
import io.murmur.leaderless.operation.CombinedWrite;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.collection.ElementSum;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A client that sends commands to the simulated nodes, and converts the outcomes to replies, as the server does.
final class Connection {
    enum Route {
        /// A write with a handler of its own. A command without one takes [#ENGINE] instead.
        PLAIN,
        ENGINE,
        TRANSACTION
    }

    /// @param replies the reply of each command, or null if they were not executed or the result is unknown
    record Answer(@Nullable List<Reply> replies, boolean isUnknown) {
        static final Answer REFUSED = new Answer(null, false);
        static final Answer UNKNOWN = new Answer(null, true);

        static Answer of(Reply reply) {
            return new Answer(List.of(reply), false);
        }

        List<String> texts() {
            return Objects.requireNonNull(replies).stream()
                    .map(OneRedis::textOf)
                    .toList();
        }

        @Override
        public String toString() {
            return replies != null ? String.join(", ", texts()) : isUnknown ? "UNKNOWN" : "not executed";
        }
    }

    /// The content of a key, with the history with which `RENAME` deletes it.
    record Copy(View view, CausalPast past, boolean isLarge) {}

    private static final long LAST_CURSOR = -1;

    private final ScriptedCluster cluster;
    private final World world;
    private final int number;
    private final boolean hasSession;
    private final Map<Integer, VersionVector> session = new TreeMap<>();
    private long sequence;

    Connection(ScriptedCluster cluster, int number, boolean hasSession) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.number = number;
        this.hasSession = hasSession;
    }

    /// Returns the route that a command takes if the client prefers a plain write.
    static Route routeOf(Command command, boolean prefersPlain) {
        return prefersPlain && mutationOf(command) != null ? Route.PLAIN : Route.ENGINE;
    }

    /// Returns the node that executes a write that is sent to `node`, while all nodes are reachable.
    int executorOf(int node, Key key, Command command, Route route) {
        boolean staysLocal = route == Route.PLAIN
                && !Objects.requireNonNull(mutationOf(command)).replyDependsOnOrder();
        return staysLocal ? node : cluster.firstReplicaOf(key);
    }

    /// Sends commands, and waits for their replies.
    Answer write(int node, TestedKey key, List<Command> commands, Route route) {
        return await(whenDone -> send(node, key, commands, route, whenDone));
    }

    void send(int node, TestedKey key, List<Command> commands, Route route, Consumer<Answer> whenDone) {
        Command first = commands.getFirst();
        if (route != Route.PLAIN) {
            List<Request> requests = commands.stream()
                    .map(command -> command.toRequest(key.name()))
                    .toList();
            execute(node, key.key(), requests, route == Route.TRANSACTION, whenDone);
        } else if (first.verb() == Verb.PERSIST) {
            persist(node, key.key(), whenDone);
        } else {
            Mutation mutation = Objects.requireNonNull(mutationOf(first));
            if (mutation instanceof PutElements elements && world.usesRuns() && !hasSession && sequence % 2 == 0) {
                putCombined(node, key.key(), elements, whenDone);
            } else {
                submit(node, put(key.key(), mutation, null), done -> whenDone.accept(answerOf(first.verb(), done)));
            }
        }
    }

    /// Writes each element as a client of its own would, in one [CombinedWrite].
    private void putCombined(int node, Key key, PutElements elements, Consumer<Answer> whenDone) {
        CombinedWrite combined = new CombinedWrite();
        for (PutElements.Entry entry : elements.entries()) {
            if (!combined.add(put(key, new PutElements(elements.type(), List.of(entry)), null))) {
                submit(node, put(key, elements, null), outcome -> whenDone.accept(answerOf(Verb.SADD, outcome)));
                return;
            }
        }
        submit(node, combined.operation(), outcome -> {
            long added = combined.split(outcome).stream()
                    .mapToLong(part -> part instanceof Outcome.Written written ? written.number() : 0)
                    .sum();
            whenDone.accept(outcome instanceof Outcome.Written ? Answer.of(Reply.number(added)) : failureOf(outcome));
        });
    }

    /// Sends commands with handlers of their own as the server's `WriteRun` does, and waits for their replies.
    ///
    /// @return null if the program was refused, so that the commands must be sent one by one
    @Nullable
    Answer pipeline(int node, TestedKey key, List<Command> commands) {
        boolean removes = commands.stream().anyMatch(command -> command.verb().group() == Verb.Group.REMOVE);
        var program = new Program(
                commands.stream().map(command -> command.toRequest(key.name())).toList(),
                removes ? Program.Form.TRANSACTION_THAT_KEEPS_KEYS : Program.Form.TRANSACTION,
                Client.forDatabase(0),
                List.of(),
                Program.Origin.PLAIN);
        var operation = new ClientOperation.Execute(List.of(key.key()), program.encode(), nextId());
        Outcome outcome = await(whenDone -> submit(node, operation, whenDone));
        if (!(outcome instanceof Outcome.Executed executed)) {
            return failureOf(outcome);
        }
        return ProgramResult.decode(executed.result()).reply() instanceof Reply.Array(var replies)
                ? new Answer(replies, false)
                : null;
    }

    /// Executes a transaction, and waits for its replies.
    Answer transact(int node, Key key, List<Request> requests) {
        return await(whenDone -> execute(node, key, requests, true, whenDone));
    }

    private void execute(int node, Key key, List<Request> requests, boolean isTransaction, Consumer<Answer> whenDone) {
        submit(
                node,
                new ClientOperation.Execute(List.of(key), programOf(requests, isTransaction), nextId()),
                outcome -> {
                    if (!(outcome instanceof Outcome.Executed executed)) {
                        whenDone.accept(failureOf(outcome));
                        return;
                    }
                    Reply reply = ProgramResult.decode(executed.result()).reply();
                    if (reply instanceof Reply.Failure failure && failure.code().equals("TOOLARGE")) {
                        whenDone.accept(Answer.REFUSED);
                    } else {
                        whenDone.accept(
                                isTransaction && reply instanceof Reply.Array(var replies)
                                        ? new Answer(replies, false)
                                        : Answer.of(reply));
                    }
                });
    }

    /// `PERSIST` writes only if a read shows an expiry time.
    private void persist(int node, Key key, Consumer<Answer> whenDone) {
        submit(node, new ClientOperation.Get(key, 0), read -> {
            if (!(read instanceof Outcome.Read(var object))) {
                whenDone.accept(Answer.REFUSED);
                return;
            }
            KeyContent content = contentOf(object);
            if (content == null || content.expiry() == Lifetime.PLAIN) {
                whenDone.accept(Answer.of(Reply.number(0)));
            } else {
                submit(
                        node,
                        put(key, new Mutation.Expire(Lifetime.ENDLESS), null),
                        outcome -> whenDone.accept(answerOf(Verb.PERSIST, outcome)));
            }
        });
    }

    /// Returns what a reader at the node sees, or null if the read has failed.
    @Nullable
    View read(int node, TestedKey key) {
        Outcome outcome = query(node, key.key(), programOf(OneRedis.readsOf(key.name()), true));
        if (outcome instanceof Outcome.Read(var object)) {
            return lacksRows(object) ? null : viewOf(contentOf(object));
        }
        return outcome instanceof Outcome.Executed executed
                        && QueryResult.decode(executed.result()).reply() instanceof Reply.Array(var replies)
                ? OneRedis.viewOf(replies)
                : null;
    }

    /// Sends `HGET` or `HMGET` for a large hash, as the server does. Returns null if the read has failed.
    @Nullable
    Reply readFields(int node, Key key, Request command) {
        Element field = Program.onlyElementOf(command);
        var query = new ClientOperation.Query(List.of(key), programOf(List.of(command), false), 0, field);
        Outcome outcome = await(whenDone -> submit(node, query, whenDone));
        StoredObject object = outcome.object();
        if (object != null && field != null && !object.hasRows()) {
            Sibling found = CollectionView.find(object, field, world.wallMillis());
            return found == null
                    ? Replies.NULL
                    : Reply.bulk(Objects.requireNonNull(found.value()).bytes());
        }
        return outcome instanceof Outcome.Executed executed
                ? QueryResult.decode(executed.result()).reply()
                : null;
    }

    /// Reads a key as `RENAME` does. Returns null if the read has failed.
    @Nullable
    Copy copy(int node, Key key) {
        Value program = ContentPage.programFor(0, Integer.MAX_VALUE, CausalPast.EMPTY);
        var query = new ClientOperation.Query(List.of(key), program, 0, null, true);
        Outcome outcome = await(whenDone -> submit(node, query, whenDone));
        if (outcome instanceof Outcome.Read(var object)) {
            return lacksRows(object) ? null : new Copy(viewOf(contentOf(object)), object.past(), false);
        } else if (outcome instanceof Outcome.Executed executed
                && QueryResult.decode(executed.result()).reply() instanceof Reply.Bulk bytes) {
            ContentPage page = ContentPage.of(bytes);
            return page.lacksRows() ? null : new Copy(viewOf(page.content()), page.past(), page.identity() != 0);
        }
        return null;
    }

    /// Writes a page of a copy, and waits for its reply.
    Answer writePage(int node, Key key, ContentWrite page) {
        var write = new ClientOperation.Execute(List.of(key), page.toProgram(), nextId());
        Outcome outcome = await(whenDone -> submit(node, write, whenDone));
        return outcome instanceof Outcome.Executed executed
                ? Answer.of(ProgramResult.decode(executed.result()).reply())
                : failureOf(outcome);
    }

    /// Deletes what a copy has read, as `RENAME` does. Returns whether that was acknowledged.
    boolean delete(int node, Key key, Copy copy) {
        Outcome outcome = await(whenDone -> submit(node, put(key, new Mutation.Delete(), copy.past()), whenDone));
        if (outcome instanceof Outcome.Written && copy.isLarge()) {
            // This read takes the sums that were copied to a quorum.
            Outcome _ = query(node, key, ContentPage.programFor(LAST_CURSOR, Integer.MAX_VALUE));
        }
        return outcome instanceof Outcome.Written;
    }

    private Outcome query(int node, Key key, Value program) {
        return await(whenDone -> submit(node, new ClientOperation.Query(List.of(key), program, 0), whenDone));
    }

    /// The server replies `TRYAGAIN` if a query returns only the head of a large collection.
    private boolean lacksRows(StoredObject object) {
        KeyType type = object.typeAt(cluster.shape().conflict(), world.wallMillis());
        return object.hasRows() && type != null && type != KeyType.STRING && type != KeyType.LIST;
    }

    private @Nullable KeyContent contentOf(StoredObject object) {
        return KeyContent.of(object, cluster.shape().conflict(), world.wallMillis());
    }

    static View viewOf(@Nullable KeyContent content) {
        if (content == null) {
            return View.ABSENT;
        }
        long expiresAt = content.expiry() == Lifetime.PLAIN ? Item.NEVER : content.expiry();
        return OneRedis.holding(Contents.itemOf(content.content(), expiresAt)).viewAt(0);
    }

    private static @Nullable Mutation mutationOf(Command command) {
        Value value = Value.of(Long.toString(command.number()));
        List<Value> names = command.names().stream().map(Value::of).toList();
        return switch (command.verb()) {
            case SET -> Mutation.set(value);
            case SET_TEXT -> Mutation.set(Value.of("text" + command.number()));
            case SET_PXAT -> new Mutation.Set(value, command.atMillis());
            case SET_KEEPTTL -> new Mutation.Set(value, Lifetime.KEPT);
            case DEL -> new Mutation.Delete();
            case PEXPIREAT -> new Mutation.Expire(command.atMillis());
            case PERSIST -> new Mutation.Expire(Lifetime.ENDLESS);
            case INCRBY -> new CounterAdd(command.number());
            case PFADD ->
                new HyperLogLogAdd(
                        HyperLogLog.ofElements(names.stream().map(Value::bytes).toList()));
            case SADD -> putElements(KeyType.SET, names, null);
            case HSET -> putElements(KeyType.HASH, names, value);
            case ZADD -> putElements(KeyType.SORTED_SET, names, ElementSum.scoreOf((double) command.number()));
            case SREM -> new RemoveElements(KeyType.SET, names);
            case HDEL -> new RemoveElements(KeyType.HASH, names);
            case ZREM -> new RemoveElements(KeyType.SORTED_SET, names);
            case HINCRBY -> new AddToElement(KeyType.HASH, names.getFirst(), command.number());
            case ZINCRBY -> new AddToElement(KeyType.SORTED_SET, names.getFirst(), command.number());
            case SET_NX,
                    GETDEL,
                    PEXPIREAT_GT,
                    INCRBYFLOAT,
                    HPEXPIREAT,
                    HPERSIST,
                    ZADD_GT,
                    ZADD_LT,
                    LPUSH,
                    RPUSH,
                    LPOP -> null;
        };
    }

    private static Mutation putElements(KeyType type, List<Value> names, @Nullable Value value) {
        return new PutElements(
                type,
                names.stream().map(name -> new PutElements.Entry(name, value)).toList());
    }

    private static Answer answerOf(Verb verb, Outcome outcome) {
        if (!(outcome instanceof Outcome.Written written)) {
            return failureOf(outcome);
        }
        return Answer.of(
                switch (verb.group()) {
                    case SET, SET_EXPIRING -> new Reply.Simple("OK");
                    case DELETE, EXPIRE, PERSIST -> Reply.number(written.existed() ? 1 : 0);
                    case INCREMENT, ADD, REMOVE ->
                        verb == Verb.ZINCRBY
                                ? new Reply.Real(Double.longBitsToDouble(written.number()))
                                : Reply.number(written.number());
                });
    }

    private static Answer failureOf(Outcome outcome) {
        Failure failure = ((Outcome.Failed) outcome).failure();
        if (failure == Failure.NO_SUCH_KEY) {
            return Answer.of(Reply.number(0));
        } else if (failure.dependsOnKeyContents()) {
            return Answer.of(FailureReplies.of(failure));
        }
        return failure == Failure.UNKNOWN ? Answer.UNKNOWN : Answer.REFUSED;
    }

    private static Value programOf(List<Request> requests, boolean isTransaction) {
        return new Program(requests, isTransaction, Client.forDatabase(0), List.of(), Program.Origin.PLAIN).encode();
    }

    private ClientOperation.Put put(Key key, Mutation mutation, @Nullable CausalPast past) {
        return new ClientOperation.Put(key, mutation, past, nextId(), AttemptCount.ONLY, 0);
    }

    private OperationId nextId() {
        return new OperationId(number, OperationId.firstSequenceAt(world.wallMillis()) | ++sequence);
    }

    private void submit(int node, ClientOperation.OfKey operation, Consumer<Outcome> whenDone) {
        int partition = cluster.partitionOf(operation.key());
        VersionVector seen = session.getOrDefault(partition, VersionVector.EMPTY);
        cluster.submit(node, hasSession ? new ClientOperation.InSession(operation, seen) : operation, outcome -> {
            if (outcome instanceof Outcome.Read(var object)) {
                session.merge(partition, object.context(), VersionVector::merge);
            } else if (outcome instanceof Outcome.Written written) {
                session.merge(partition, written.past().context(), VersionVector::merge);
            } else if (outcome instanceof Outcome.Executed executed) {
                session.merge(partition, executed.context(), VersionVector::merge);
            }
            whenDone.accept(outcome);
        });
    }

    private <T> T await(Consumer<Consumer<T>> action) {
        List<T> result = new ArrayList<>(1);
        action.accept(result::add);
        world.runUntil(Long.MAX_VALUE, () -> !result.isEmpty());
        return result.getFirst();
    }
}
