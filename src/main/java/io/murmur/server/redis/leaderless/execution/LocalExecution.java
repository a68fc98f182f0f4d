package io.murmur.server.redis.leaderless.execution;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.encoding.KeyType;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.EffectLog;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.EffectRecorder;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.execution.Program;
import io.murmur.leaderless.execution.VisibleKeys;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.leaderless.data.ContentReader;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Executes a command or a transaction on this node, on the objects that ordinary reads return. Used only on the
/// connection's event loop.
///
/// A read of large collections in one slot is sent to a replica instead, which has their trees. Any other command gets
/// their whole content.
///
/// This serves all reads. It also serves a command that stores a result from keys of other slots: its effect is one
/// ordinary write. Each key is read separately, so the keys are no atomic snapshot.
final class LocalExecution implements VisibleKeys.Source {

    /// How long the engine may block the event loop.
    private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /// The limits for the keys that the patterns of `SORT` name.
    private static final int PATTERN_KEYS_MAX = 50_000;
    private static final long PATTERN_BYTES_MAX = 4L << 20;

    /// The engine's cursors are below this number. Earlier releases had greater ones, in another order of elements.
    private static final long CURSOR_LIMIT = 1L << 33;

    private static final int CURSOR_INDEX = 2;
    private static final List<String> SCANS = List.of("HSCAN", "SSCAN", "ZSCAN");

    private final Call call;
    private final ExecutionDependencies dependencies;
    private final List<KeyedCommand> commands;
    private final boolean isTransaction;
    private final Consumer<Reply> onDone;
    private final Client client;
    private final Map<Key, StoredObject> objects = new TreeMap<>();

    /// The large collections whose content was read, because the command could not be sent to a replica.
    private final Map<Key, ContentPage> contents = new TreeMap<>();

    /// The keys that have to be read. The patterns of `SORT` add more while it runs.
    private final Set<Key> missing = new TreeSet<>();

    /// The first error, or the reply of a replica that has executed the command.
    private @Nullable Reply answer;

    private boolean showsRows;
    private int pendingReads;
    private long startNanos;
    private int patternKeys;
    private long patternBytes;

    LocalExecution(
            Call call,
            ExecutionDependencies dependencies,
            List<KeyedCommand> commands,
            boolean isTransaction,
            Consumer<Reply> onDone) {
        this.call = call;
        this.dependencies = dependencies;
        this.commands = commands;
        this.isTransaction = isTransaction;
        this.onDone = onDone;
        this.client = ProgramSender.clientOf(call.session(), commands);
    }

    void start() {
        commands.forEach(command -> missing.addAll(command.keys()));
        if (missing.isEmpty()) {
            execute();
        } else if (!mayRunAtReplica()) {
            readMissing();
        } else {
            List<Key> keys = takeMissing();
            keys.forEach(key -> call.submit(
                    keys.size() == 1 ? queryOf(keys, onlyElement()) : new ClientOperation.Get(key, 0),
                    outcome -> onRead(key, outcome)));
        }
    }

    private boolean mayRunAtReplica() {
        for (KeyedCommand command : commands) {
            if (command.kind() != CommandKind.READ || command.facts().name().startsWith("SORT")) {
                return false;
            }
        }
        return dependencies.cluster().hasLeaderlessCommands()
                && (missing.size() == 1 || dependencies.areTogether(missing));
    }

    private ClientOperation queryOf(List<Key> keys, @Nullable Element element) {
        return new ClientOperation.Query(
                keys,
                new Program(requests(), isTransaction, client, List.of(), Program.Origin.PLAIN).encode(),
                0,
                element);
    }

    private @Nullable Element onlyElement() {
        return isTransaction ? null : Program.onlyElementOf(commands.getFirst().request());
    }

    /// Returns the reply to an `HGET` that finds its field, which needs no engine. Returns null in all other cases.
    private @Nullable Reply fieldIn(Key key, StoredObject object) {
        Element field = object.hasRows() || !commands.getFirst().request().is(0, "HGET") ? null : onlyElement();
        long wallMillis = dependencies.cluster().wallMillis();
        Sibling found = field != null && object.typeAt(namespaceOf(key).conflict(), wallMillis) == KeyType.HASH
                ? CollectionView.find(object, field, wallMillis)
                : null;
        return found == null
                ? null
                : Reply.bulk(Objects.requireNonNull(found.value()).bytes());
    }

    private List<Key> takeMissing() {
        List<Key> keys = List.copyOf(missing);
        pendingReads = keys.size();
        missing.clear();
        return keys;
    }

    private void readMissing() {
        ContentReader reader = ContentReader.ofWholeKeys(call, dependencies.data());
        takeMissing()
                .forEach(key -> reader.read(key, 0, (page, object) -> onContent(key, page, object), this::onReadEnded));
    }

    private void onContent(Key key, ContentPage page, StoredObject object) {
        objects.put(key, object);
        if (!object.isKnown() && page.content() != null) {
            contents.put(key, page);
        }
        onReadEnded(page.next() == 0 ? null : ContentReader.TOO_LARGE);
    }

    private void onRead(Key key, Outcome outcome) {
        StoredObject object = outcome.object();
        if (object != null) {
            objects.put(key, object);
            showsRows |= dependencies.data().showsRows(key, object);
        }
        onReadEnded(object != null ? fieldIn(key, object) : ContentReader.replyOf(outcome));
    }

    private void onReadEnded(@Nullable Reply reply) {
        answer = answer == null ? reply : answer;
        if (--pendingReads > 0) {
            return;
        }
        if (answer != null) {
            onDone.accept(answer);
        } else if (showsRows) {
            call.submit(
                    queryOf(List.copyOf(objects.keySet()), null),
                    outcome -> onDone.accept(ContentReader.replyOf(outcome)));
        } else {
            execute();
        }
    }

    private List<Request> requests() {
        return commands.stream().map(LocalExecution::withCurrentCursor).toList();
    }

    private void execute() {
        startNanos = System.nanoTime();
        List<Request> requests = requests();
        boolean writes = commands.getFirst().kind() != CommandKind.READ;
        var recorder = writes ? new EffectRecorder(dependencies.valueBytesMax(), Safeguards.ALL) : null;
        long wallMillis = dependencies.cluster().wallMillis();
        var workspace = new Workspace(
                new VisibleKeys(this, requests, wallMillis, recorder == null ? EffectLog.NONE : recorder),
                wallMillis,
                dependencies,
                ThreadLocalRandom.current(),
                VisibleKeys.bytesMaxFor(objects.values(), dependencies.valueBytesMax())
                        + (contents.isEmpty() ? 0 : ContentPage.WHOLE_BYTES_MAX));
        Reply reply;
        try {
            reply = VisibleKeys.execute(dependencies.engine(), requests, isTransaction, workspace, client);
        } catch (Aborted aborted) {
            onDone.accept(aborted.reply());
            return;
        } catch (CommandDefect defect) {
            onDone.accept(defect.reply());
            return;
        }
        SortedMap<Key, List<Mutation>> mutations =
                recorder == null ? Collections.emptySortedMap() : recorder.mutations();
        if (!missing.isEmpty()) {
            readMissing();
        } else if (mutations.isEmpty()
                || !CommandKind.isStore(commands.getFirst().facts())) {
            onDone.accept(reply);
        } else {
            store(mutations.firstKey(), mutations.firstEntry().getValue().getFirst(), workspace.notices(), reply);
        }
    }

    /// Starts a scan again if an earlier release has returned its cursor. A scan may return an element twice.
    private static Request withCurrentCursor(KeyedCommand command) {
        Request request = command.request();
        if (!SCANS.contains(command.facts().name()) || !isEarlierCursor(request.text(CURSOR_INDEX))) {
            return request;
        }
        return Request.ofBytes(IntStream.range(0, request.size())
                .mapToObj(index -> index == CURSOR_INDEX ? new byte[] {'0'} : request.bytesAt(index))
                .toArray(byte[][]::new));
    }

    private static boolean isEarlierCursor(String text) {
        try {
            return Long.compareUnsigned(HashedNames.parseCursor(text), CURSOR_LIMIT) >= 0;
        } catch (CommandError _) {
            // The engine rejects the command.
            return false;
        }
    }

    /// If the target is also a source, the write supersedes only what was read, so that concurrent writes survive.
    private void store(Key target, Mutation write, List<Notice> notices, Reply reply) {
        boolean isSource = Collections.frequency(commands.getFirst().keys(), target) > 1;
        CausalPast past = !isSource
                ? null
                : contents.containsKey(target)
                        ? contents.get(target).past()
                        : objectOf(target).past();
        call.submit(dependencies.data().newWrite(target, write, past), outcome -> {
            // The connection publishes the events of strings and deletes by itself.
            if (outcome instanceof Outcome.Written && write instanceof WriteContent) {
                dependencies.keyEvents().publish(notices);
            }
            onDone.accept(outcome instanceof Outcome.Written ? reply : FailureReplies.of(outcome));
        });
    }

    @Override
    public boolean mayAccess(Key key) {
        return namespaceOf(key).isLeaderless();
    }

    @Override
    public StoredObject objectOf(Key key) {
        StoredObject object = objects.get(key);
        if (object == null && missing.add(key)) {
            patternBytes += key.length();
            if (++patternKeys > PATTERN_KEYS_MAX || patternBytes > PATTERN_BYTES_MAX) {
                throw new Aborted(
                        "TOOLARGE",
                        "the patterns name more than " + PATTERN_KEYS_MAX + " leaderless keys, or more than "
                                + (PATTERN_BYTES_MAX >> 20) + " MiB of names; nothing was done");
            }
        }
        return object == null ? StoredObject.ABSENT : object;
    }

    @Override
    public @Nullable KeyContent contentOf(Key key, long wallMillis, Predicate<Value> isSelected) {
        ContentPage large = contents.get(key);
        return large != null ? large.content() : VisibleKeys.Source.super.contentOf(key, wallMillis, isSelected);
    }

    @Override
    public Namespace namespaceOf(Key key) {
        return dependencies.data().namespaces().of(key);
    }

    @Override
    public void checkTime() {
        if (System.nanoTime() - startNanos > NANOS_MAX) {
            throw new Aborted("TOOLARGE", "the command needs too much work for leaderless keys; nothing was done");
        }
    }
}
