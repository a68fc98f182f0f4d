package io.murmur.server.redis.move;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.HiddenRows;
import io.murmur.engine.SpentIds;
import io.murmur.engine.StoredReply;
import io.murmur.engine.WriteKind;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.leaderless.value.OperationId;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.backup.GroupQueries;
import io.murmur.server.redis.command.CommandKeys;
import io.murmur.server.redis.group.OnceCommands;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Finds the retries whose earlier attempt may have been executed before a move switched their namespace. The new
/// protocol has no reply for them, and would execute them again. Thread-safe.
///
/// The id of a leaderless write contains its time. An id of `KV.ONCE` is looked up among the [SpentIds], for as long
/// as a group would have kept its reply.
public final class EarlierAttempts {

    private static final Reply.Failure SUPERSEDED = new Reply.Failure(
            "SUPERSEDED",
            "the namespace has changed its protocol since this operation began, so this attempt was not executed, but"
                    + " an earlier one may have been");

    private static final Reply.Failure LOOKUP_FAILED = new Reply.Failure(
            "TRYAGAIN", "the earlier attempts of this operation cannot be looked up now; not executed, try again");

    /// How long a group keeps a reply, with a margin for rounding and for clocks.
    private static final long REPLY_MILLIS = TimeUnit.MINUTES.toMillis(65);

    private static final int CACHED_IDS_MAX = 10_000;
    private static final long NOT_SPENT = -1;

    /// @param switchMillis the switch after which the row was read. It does not change until the next one
    private record Lookup(String namespace, long switchMillis, Key row) {}

    private final NamespaceSource namespaces;
    private final CommandTable table;
    private final @Nullable GroupQueries queries;
    private final InstantSource wallClock;

    /// The last number before the switch, for the ids that clients reuse.
    private final Map<Lookup, Long> spentNumbers = new ConcurrentHashMap<>();

    /// @param queries null if the node runs no groups
    public EarlierAttempts(
            NamespaceSource namespaces, CommandTable table, @Nullable GroupQueries queries, InstantSource wallClock) {
        this.namespaces = namespaces;
        this.table = table;
        this.queries = queries;
        this.wallClock = wallClock;
    }

    /// Returns null if the request cannot be such a retry. Otherwise the result has the error, if it must be refused.
    public @Nullable CompletableFuture<Optional<Reply.Failure>> check(Request request, Session session) {
        byte[] name = request.bytesAt(0);
        // Nearly all requests end here.
        if (name.length < 3 || name[2] != '.') {
            return null;
        }
        Request outer = request.is(0, "KV.DELAYS") && request.size() > 1 ? request.subRequest(1) : request;
        boolean isOnce = outer.is(0, "KV.ONCE") && outer.size() > 2 && !(outer.is(2, "SEQ") && outer.size() < 5);
        Request command = WriteKind.unwrap(outer);
        byte[] id = isOnce ? outer.bytesAt(1) : idOptionOf(command);
        if (id.length == 0) {
            return null;
        }
        Namespace namespace = namespaceOf(command, session);
        long switchMillis =
                namespace == null ? 0 : namespaces.current().switches().millisOf(namespace.name());
        if (namespace == null || switchMillis == 0) {
            return null;
        }
        // A group needs no FIRST, because it also recognizes a first attempt that its retry has overtaken.
        if (!isOnce && WriteKind.mayBeRetry(command) && wasCreatedBefore(id, switchMillis, namespace)) {
            return CompletableFuture.completedFuture(Optional.of(SUPERSEDED));
        } else if (wallClock.millis() - switchMillis > REPLY_MILLIS) {
            return null;
        }
        boolean isSequenced = isOnce && outer.is(2, "SEQ");
        Key row = isSequenced || (isOnce && session.transaction() != null)
                ? HiddenKeys.lastOperation(OnceCommands.idOf(session, id))
                : HiddenKeys.storedReply(id);
        try {
            long number = isSequenced ? outer.number(3) : 0;
            if (isSequenced && number < 1) {
                return null;
            }
            return lookUp(new Lookup(namespace.name(), switchMillis, SpentIds.rowOf(row)), number);
        } catch (CommandError _) {
            // The command reports its invalid number.
            return null;
        }
    }

    /// Returns null for an invalid command, and before the login. Such a command fails by itself.
    private @Nullable Namespace namespaceOf(Request command, Session session) {
        CommandFacts facts = CommandGate.factsOf(table, command);
        if (facts == null || !session.hasLoggedIn()) {
            return null;
        }
        List<Integer> positions = CommandKeys.positionsOf(facts, command);
        if (!positions.isEmpty()) {
            byte[] name = command.bytesAt(positions.getFirst());
            return Key.isReserved(name) ? null : namespaces.of(Key.ofOwned(name));
        } else if (queries == null) {
            return null;
        }
        Transaction transaction = session.transaction();
        GroupId group = transaction == null ? null : transaction.group();
        group = group == null && transaction != null ? session.watched().group() : group;
        group = group == null ? queries.plan().groupWithoutKeys() : group;
        return group == null ? null : queries.plan().namespaceOf(group);
    }

    /// Returns no bytes unless the command is a `KV.SET` or `KV.DEL` with an id.
    private static byte[] idOptionOf(Request write) {
        int index = WriteKind.indexOfOption(write, "ID");
        return index > 0 && index + 1 < write.size() ? write.bytesAt(index + 1) : Value.EMPTY.bytes();
    }

    /// A group takes any text as an id, and only an id with a recent time is likely to be a leaderless one.
    private boolean wasCreatedBefore(byte[] id, long switchMillis, Namespace namespace) {
        try {
            long sequence = OperationId.parse(new String(id, StandardCharsets.ISO_8859_1))
                    .sequence();
            long oldest = namespace.isLeaderless() ? 0 : wallClock.millis() - REPLY_MILLIS;
            return sequence >= OperationId.firstSequenceAt(oldest)
                    && sequence < OperationId.firstSequenceAt(switchMillis + 1);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private @Nullable CompletableFuture<Optional<Reply.Failure>> lookUp(Lookup lookup, long number) {
        Long cached = spentNumbers.get(lookup);
        if (cached != null) {
            return cached < number ? null : CompletableFuture.completedFuture(Optional.of(SUPERSEDED));
        }
        Key home = SpentIds.homeOf(lookup.namespace(), lookup.row());
        GroupId group = queries == null ? null : queries.plan().groupOf(home);
        if (queries == null || group == null) {
            return null;
        } else if (queries.plan().settings().switches().millisOf(lookup.namespace()) != lookup.switchMillis()) {
            return CompletableFuture.completedFuture(Optional.of(LOOKUP_FAILED));
        }
        return queries.send(group, 0, new GroupOperation.Command(HiddenRows.requestFor(home, lookup.row())))
                .thenApply(reply -> {
                    if (!(reply instanceof Reply.Bulk rows)) {
                        return Optional.of(LOOKUP_FAILED);
                    }
                    long spent = HiddenRows.of(rows).replies().stream()
                            .mapToLong(StoredReply::number)
                            .max()
                            .orElse(NOT_SPENT);
                    if (number > 0) {
                        remember(lookup, spent);
                    }
                    return spent < number ? Optional.empty() : Optional.of(SUPERSEDED);
                });
    }

    private void remember(Lookup lookup, long spent) {
        if (spentNumbers.size() >= CACHED_IDS_MAX) {
            spentNumbers.clear();
        }
        spentNumbers.put(lookup, spent);
    }
}
