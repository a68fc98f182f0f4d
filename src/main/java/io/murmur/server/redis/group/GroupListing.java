package io.murmur.server.redis.group;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.actor.coordinator.OutcomeReceiver;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.snapshot.KeyPages;
import io.murmur.engine.keys.KeyCommands;
import io.murmur.engine.keyspace.Lookups;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import io.murmur.shard.context.ShardClients;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Makes the keys of Raft and Paxos groups visible to commands that iterate over all keys, such as `SCAN`, `DBSIZE`
/// and `FLUSHALL`. Those commands submit leaderless [ClientOperation]s. `OperationRouter` passes on to this class those
/// that involve a group:
///
/// - Listing or counting a partition includes the keys of the groups that live on that partition (see [GroupPlan]).
/// - Reading a key of a group returns only its type and expiry time.
/// - Deleting a key of a group sends a command to that group.
///
/// Thread-safe.
public final class GroupListing {

    /// The number of rows that an estimated count reads from each group of a spread namespace.
    private static final int SAMPLE_ROWS = 32;

    private static final int COUNTED_KEYS_MAX = 1_000;

    private final ClientOperations leaderless;
    private final Supplier<GroupPlan> plans;
    private final ClientCommands commands;
    private final AtomicLong lastConnectionId = new AtomicLong();

    /// @param leaderless lists and counts the keys of leaderless namespaces
    public GroupListing(ClientOperations leaderless, Supplier<GroupPlan> plans, ClientCommands commands) {
        this.leaderless = leaderless;
        this.plans = plans;
        this.commands = commands;
    }

    /// Lists a page of a partition's keys, of all protocols.
    public void listPartition(GroupPlan plan, ClientOperation.List list, long timeoutMillis, OutcomeReceiver receiver) {
        listAll(plan.groupsWithHome(list.partition()), plan.hasLeaderless(), list, (int) timeoutMillis, receiver);
    }

    /// Counts a partition's keys, of all protocols.
    public void countPartition(
            GroupPlan plan, ClientOperation.Count count, long timeoutMillis, OutcomeReceiver receiver) {
        List<GroupId> groups = plan.groupsWithHome(count.partition());
        Sum sum = new Sum(1 + groups.size(), outcome -> receiver.onOutcome(outcome, null));
        if (plan.hasLeaderless() && plan.settings().hasHiddenLeaderless() && !count.mayEstimate()) {
            countVisible(count, (int) timeoutMillis, sum);
        } else if (plan.hasLeaderless()) {
            leaderless.submit(count, timeoutMillis, (outcome, _) -> sum.add(outcome));
        } else {
            sum.add(new Outcome.Counted(KeyCounts.EMPTY));
        }
        for (GroupId group : groups) {
            if (count.mayEstimate()) {
                int rows = plan.isTogether(group) ? KeyPages.ROWS_MAX : SAMPLE_ROWS;
                new KeyEstimate(rows, (request, onPage) -> countPage(group, request, (int) timeoutMillis, onPage))
                        .estimate(count.databases(), sum::add);
            } else {
                count(group, count.databases(), 0, KeyCounts.EMPTY, (int) timeoutMillis, sum);
            }
        }
    }

    /// See [ClientOperations#listNamespaceOf].
    public void listNamespaceOf(Key example, ClientOperation.List list, long timeoutMillis, OutcomeReceiver receiver) {
        GroupPlan plan = plans.get();
        Namespace namespace = plan.namespaceOf(example);
        List<GroupId> groups = plan.groupsWithHome(list.partition()).stream()
                .filter(group -> plan.namespaceOf(group).name().equals(namespace.name()))
                .toList();
        listAll(groups, namespace.isLeaderless(), list, (int) timeoutMillis, receiver);
    }

    private void listAll(
            List<GroupId> groups,
            boolean includesLeaderless,
            ClientOperation.List list,
            int timeoutMs,
            OutcomeReceiver receiver) {
        MergedPages pages = new MergedPages(1 + groups.size(), outcome -> receiver.onOutcome(outcome, null));
        if (includesLeaderless) {
            listVisible(list, timeoutMs, pages::add);
        } else {
            pages.add(new Outcome.Listed(List.of(), 0, true));
        }
        groups.forEach(group -> list(group, list, timeoutMs, pages));
    }

    /// Lists leaderless keys without those of a hidden copy, which share their partitions.
    private void listVisible(ClientOperation.List list, int timeoutMs, Consumer<Outcome> onPage) {
        Namespaces namespaces = plans.get().settings();
        boolean hasCopy = namespaces.hasHiddenLeaderless();
        leaderless.submit(
                list,
                timeoutMs,
                (outcome, _) -> onPage.accept(
                        hasCopy && outcome instanceof Outcome.Listed(var keys, var nextHash, var isLast, _)
                                ? new Outcome.Listed(
                                        keys.stream()
                                                .filter(key ->
                                                        namespaces.of(key).isLeaderless())
                                                .toList(),
                                        nextHash,
                                        isLast)
                                : outcome));
    }

    /// Counts leaderless keys by listing them, because the counts of replicas would include a hidden copy.
    private void countVisible(ClientOperation.Count count, int timeoutMs, Sum sum) {
        Sum total = new Sum(Integer.bitCount(count.databases()), sum::add);
        for (int database = 0; database < Key.DATABASES; database++) {
            if ((count.databases() >>> database & 1) != 0) {
                countVisible(
                        new ClientOperation.List(count.partition(), 0, COUNTED_KEYS_MAX, database),
                        0,
                        timeoutMs,
                        total);
            }
        }
    }

    private void countVisible(ClientOperation.List list, long earlierKeys, int timeoutMs, Sum sum) {
        listVisible(list, timeoutMs, outcome -> {
            if (!(outcome instanceof Outcome.Listed(var keys, var nextHash, var isLast, _))) {
                sum.add(outcome);
            } else if (isLast) {
                long[] counts = new long[Key.DATABASES];
                counts[list.database()] = earlierKeys + keys.size();
                sum.add(new Outcome.Counted(KeyCounts.of(counts)));
            } else {
                var next = new ClientOperation.List(list.partition(), nextHash, list.limit(), list.database());
                countVisible(next, earlierKeys + keys.size(), timeoutMs, sum);
            }
        });
    }

    private void list(GroupId group, ClientOperation.List list, int timeoutMs, MergedPages pages) {
        var request = new GroupOperation.ListKeys(list.fromHash(), list.limit(), list.database());
        send(group, 0, request, timeoutMs, (reply, failure) -> {
            if (reply instanceof Reply.Array(var parts)) {
                pages.add(parsePage(parts));
            } else {
                pages.add(new Outcome.Failed(failure));
            }
        });
    }

    /// Converts the reply to a [GroupOperation.ListKeys] into a page of keys. The reply has the hash at which the
    /// next page starts, a flag for the last page, and then the keys.
    public static Outcome parsePage(List<Reply> parts) {
        List<Key> keys = new ArrayList<>();
        for (Reply part : parts.subList(2, parts.size())) {
            keys.add(Key.ofOwned(((Reply.Bulk) part).bytes()));
        }
        return new Outcome.Listed(keys, asLong(parts.get(0)), isLastPage(parts));
    }

    /// Counts the keys of a group from `fromHash` on, page by page, and adds the total to `sum`.
    private void count(GroupId group, int databases, long fromHash, KeyCounts earlierCounts, int timeoutMs, Sum sum) {
        countPage(group, new GroupOperation.CountKeys(fromHash, KeyPages.ROWS_MAX, databases), timeoutMs, page -> {
            switch (page) {
                case CountedPage.Failed(var failure) -> sum.add(new Outcome.Failed(failure));
                case CountedPage.Counted(var keys, _, var isLast)
                when isLast -> sum.add(new Outcome.Counted(earlierCounts.plus(keys)));
                case CountedPage.Counted(var keys, var nextHash, _) ->
                    count(group, databases, nextHash, earlierCounts.plus(keys), timeoutMs, sum);
            }
        });
    }

    private void countPage(
            GroupId group, GroupOperation.CountKeys request, int timeoutMs, Consumer<CountedPage> onPage) {
        send(group, 0, request, timeoutMs, (reply, failure) -> {
            if (reply instanceof Reply.Array(var parts)) {
                long[] counts = new long[Key.DATABASES];
                Arrays.setAll(counts, database -> asLong(parts.get(2 + database)));
                onPage.accept(new CountedPage.Counted(KeyCounts.of(counts), asLong(parts.get(0)), isLastPage(parts)));
            } else {
                onPage.accept(new CountedPage.Failed(failure));
            }
        });
    }

    private static long asLong(Reply reply) {
        return ((Reply.Int) reply).value();
    }

    private static boolean isLastPage(List<Reply> parts) {
        return ((Reply.Bool) parts.get(1)).value();
    }

    /// Reads or deletes a key of a group. These are the only operations that commands apply to listed keys.
    public void execute(GroupId group, ClientOperation.OfKey operation, int timeoutMs, OutcomeReceiver receiver) {
        Key key = operation.key();
        int database = key.database();
        if (operation instanceof ClientOperation.Get) {
            List<Request> requests = List.of(
                    Request.ofBytes(Value.of("TYPE").bytes(), key.name()),
                    Request.ofBytes(Value.of("PEXPIRETIME").bytes(), key.name()),
                    Lookups.UNCOUNTED_MARKER);
            send(
                    group,
                    database,
                    new GroupOperation.Transaction(requests, List.of()),
                    timeoutMs,
                    (reply, failure) -> receiver.onOutcome(
                            reply instanceof Reply.Array(var parts)
                                    ? toDescription(parts.get(0), asLong(parts.get(1)))
                                    : new Outcome.Failed(failure),
                            null));
        } else if (operation instanceof ClientOperation.Put put && put.mutation() instanceof Mutation.Delete) {
            delete(group, KeyCommands.FLUSH_KEY, key, timeoutMs, receiver);
        } else {
            // The calling command does not support Raft or Paxos keys. Reject it, because its write would bypass the
            // group's log.
            receiver.onOutcome(new Outcome.Failed(Failure.WRONG_TYPE), null);
        }
    }

    private void delete(GroupId group, String command, Key key, int timeoutMs, OutcomeReceiver receiver) {
        Request delete = Request.ofBytes(Value.of(command).bytes(), key.name());
        send(group, key.database(), new GroupOperation.Command(delete), timeoutMs, (reply, failure) -> {
            if (reply instanceof Reply.Int(var deleted)) {
                receiver.onOutcome(new Outcome.Written(CausalPast.of(VersionVector.EMPTY), deleted == 1), null);
            } else if (reply instanceof Reply.Failure(var code, _)
                    && code.equals("NOTSUPPORTED")
                    && !command.equals("DEL")) {
                // A leader that runs an older release supports only DEL. The drawback of DEL is that it causes a
                // keyspace event.
                delete(group, "DEL", key, timeoutMs, receiver);
            } else {
                receiver.onOutcome(new Outcome.Failed(failure), null);
            }
        });
    }

    private static Outcome toDescription(Reply type, long expiresAt) {
        return new Outcome.Described(
                type instanceof Reply.Simple(var name) && !name.equals("none") ? name : null, expiresAt);
    }

    /// Receives the reply of a group. `failure` is the error to report if the reply is null or is not the expected
    /// one.
    @FunctionalInterface
    private interface ReplyHandler {
        void onReply(@Nullable Reply reply, Failure failure);
    }

    private void send(GroupId group, int database, GroupOperation operation, int timeoutMs, ReplyHandler handler) {
        // Each request gets its own negative connection id. No client connection has such an id, so the request never
        // waits for earlier requests of the same connection.
        long connectionId = -lastConnectionId.incrementAndGet();
        var call = new GroupRequest(0, connectionId, database, operation);
        commands.submit(group, call, timeoutMs, new ClientCommands.Receiver() {
            @Override
            public void onReply(Reply reply, Served served) {
                handler.onReply(reply, reply.equals(ShardClients.DISK_FULL) ? Failure.DISK_FULL : Failure.TRY_AGAIN);
            }

            @Override
            public void onNoReply(boolean mayHaveRun) {
                Request first = operation.commands().getFirst();
                boolean isWrite = first.is(0, KeyCommands.FLUSH_KEY) || first.is(0, "DEL");
                Failure timeoutFailure = isWrite ? Failure.UNKNOWN : Failure.TRY_AGAIN;
                handler.onReply(null, mayHaveRun ? timeoutFailure : Failure.TOO_FEW_OWNERS);
            }

            @Override
            public void onOverloaded() {
                handler.onReply(null, Failure.OVERLOADED);
            }
        });
    }

    /// Adds up the counts of several sources, and passes on the total or the first failure. Thread-safe.
    private static final class Sum {

        private final Consumer<Outcome> onDone;
        private int remaining;
        private Outcome result = new Outcome.Counted(KeyCounts.EMPTY);

        Sum(int remaining, Consumer<Outcome> onDone) {
            this.remaining = remaining;
            this.onDone = onDone;
        }

        void add(Outcome outcome) {
            Outcome finalResult;
            synchronized (this) {
                if (result instanceof Outcome.Counted(var sum)) {
                    result = outcome instanceof Outcome.Counted(var keys)
                            ? new Outcome.Counted(sum.plus(keys))
                            : outcome;
                }
                remaining--;
                finalResult = remaining == 0 ? result : null;
            }
            if (finalResult != null) {
                onDone.accept(finalResult);
            }
        }
    }
}
