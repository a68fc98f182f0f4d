package io.murmur.consensus.commit;

import io.murmur.consensus.group.caller.BlockedCalls;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.Moment;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.engine.keys.AwaitCommand;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.trace.Stage;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A client's request whose keys are in several groups, from its first attempt until its reply. Not thread-safe.
///
/// A read-only request is first tried without locks. Every other try is an [Attempt]. A blocking command that finds
/// nothing waits without locks until one of its keys changes, and then starts again.
final class ClientTransaction {

    private static final long NANOS_PER_MILLI = 1_000_000;
    /// The minimum timeout of a round, which applies even when the request has almost no time left.
    private static final int ROUND_MILLIS_MIN = 500;
    /// The time within which the groups usually take their locks. A key that expires sooner than this costs an extra
    /// round.
    private static final int DEADLINE_MILLIS = 1_000;

    /// The maximum total size of the replies in one attempt. It equals the limit for the reply of a single group.
    private static final long REPLY_BYTES_MAX = 29 << 20;

    private static final Reply TIMED_OUT =
            new Reply.Failure("TRYAGAIN", "a leader has not replied in time; not executed");
    private static final Reply CONTENDED =
            new Reply.Failure("TRYAGAIN", "other transactions kept the keys locked for too long; not executed");

    final CommitDependencies dependencies;
    final Client client;
    private final GroupRequest call;
    private final int timeoutMillis;
    private final long startNanos;
    private CrossGroup operation;
    private Timeline timeline;
    private long deadlineNanos;
    /// The total size of the replies that the current attempt has received.
    private long replyBytes;

    private boolean isAnswered;

    /// Whether a key expired between the prepare steps of an earlier attempt.
    private boolean hasMissedDeadline;

    ClientTransaction(GroupRequest call, CrossGroup operation, int timeoutMillis, CommitDependencies dependencies) {
        this.dependencies = dependencies;
        this.client = call.client();
        this.call = call;
        this.operation = operation;
        this.timeoutMillis = timeoutMillis;
        this.startNanos = dependencies.host().now().nanos();
        this.timeline = new Timeline(dependencies.self(), dependencies.host());
    }

    CrossGroup operation() {
        return operation;
    }

    Timeline timeline() {
        return timeline;
    }

    boolean mayBlock() {
        return call.mayBlock();
    }

    void begin() {
        deadlineNanos = dependencies.host().now().nanosAfterMillis(timeoutMillis);
        List<GroupId> groups = operation.groups();
        Split split = Split.of(operation, groups.getFirst());
        if (split != null && operation.isRead() && hasTransactionTime(groups.getFirst())) {
            readWithoutLocks(groups, split);
        } else {
            startAttempt(groups, split, false);
        }
    }

    /// Returns whether the groups can share one transaction time. It is false during a rolling upgrade, while some
    /// leaders may support only the steps without a time.
    boolean hasTransactionTime(GroupId group) {
        return dependencies.host().environmentOf(group).hasTransactionTime();
    }

    private void startAttempt(List<GroupId> groups, @Nullable Split split, boolean locksSequentially) {
        Invariant.check(!isAnswered, "no attempt may begin after the client has its reply");
        replyBytes = 0;
        new Attempt(this, groups, split, locksSequentially).begin();
    }

    /// Sends an operation to each of the given groups, with the remaining time of the request as the timeout.
    void send(
            Collection<GroupId> groups,
            Stage stage,
            Function<GroupId, GroupOperation> stepForGroup,
            Consumer<Rounds.Round> onRoundEnd) {
        long remainingMillis = (deadlineNanos - dependencies.host().now().nanos()) / NANOS_PER_MILLI;
        dependencies
                .rounds()
                .send(
                        groups,
                        stepForGroup,
                        client,
                        (int) Math.max(remainingMillis, ROUND_MILLIS_MIN),
                        this::countReplyBytes,
                        round -> {
                            timeline.add(stage, round);
                            onRoundEnd.accept(round);
                        });
    }

    /// Adds a reply's size to the total of this attempt, and returns whether the total is still within the limit.
    private boolean countReplyBytes(long bytes) {
        replyBytes += bytes;
        return replyBytes <= REPLY_BYTES_MAX;
    }

    /// Runs a read-only transaction in two rounds without locks. If no key changes between the rounds, all values
    /// were current at one moment between them.
    private void readWithoutLocks(List<GroupId> groups, Split split) {
        SortedMap<GroupId, List<Key>> keys = operation.keysByGroup();
        send(
                groups,
                Stage.READ,
                group -> new TransactionStep.Observe(Objects.requireNonNull(keys.get(group))),
                round -> {
                    if (!round.all(vote -> vote.reply() instanceof Reply.Array)) {
                        fail(round);
                        return;
                    }
                    long latestMillis = groups.stream()
                            .mapToLong(group -> Moment.of(round.replyOf(group)).wallMillis())
                            .max()
                            .orElseThrow();
                    long transactionMillis = dependencies.safeguards().has(Safeguard.ONE_TRANSACTION_TIME)
                            ? latestMillis
                            : TransactionStep.UNTIMED;
                    runReadRound(
                            groups,
                            split,
                            group -> new TransactionStep.Read(
                                    Moment.of(round.replyOf(group)).withWallMillis(transactionMillis),
                                    split.partOf(group)));
                });
    }

    private void runReadRound(List<GroupId> groups, Split split, Function<GroupId, GroupOperation> readStepForGroup) {
        send(groups, Stage.READ, readStepForGroup, round -> {
            if (round.all(vote -> vote.reply() instanceof Reply.Array)) {
                answer(CommitMeter.Event.READ, split.merge(round::replyOf));
            } else if (round.any(vote -> vote.is(Replies.NULL_ARRAY))) {
                // A key has changed between the two rounds. Fall back to an attempt with locks.
                dependencies.meter().count(CommitMeter.Event.RETRIED);
                startAttempt(groups, split, false);
            } else {
                fail(round);
            }
        });
    }

    /// Retries after a flush has refused an attempt. The next attempt begins when all groups accept transactions
    /// again.
    void retryAfterFlush(List<GroupId> groups, @Nullable Split split) {
        // An `Observe` without keys serves as a barrier. Its replies are not needed.
        send(groups, Stage.LOCK, _ -> new TransactionStep.Observe(List.of()), _ -> retry(groups, split));
    }

    /// Retries after an attempt has conflicted with another transaction. The next attempt waits for its locks.
    void retry(List<GroupId> groups, @Nullable Split split) {
        if (dependencies.host().now().hasReached(deadlineNanos)) {
            answer(CommitMeter.Event.FAILED, CONTENDED);
        } else {
            dependencies.meter().count(CommitMeter.Event.RETRIED);
            startAttempt(groups, split, true);
        }
    }

    /// Returns the deadline for [TransactionStep.Prepare]. After a missed deadline it is practically infinite, so
    /// that every group with an expiring key waits for the time of the transaction.
    ///
    /// @param waitsForLocks whether the deadline has to outlast waits for locks. A transaction that takes its locks
    ///     after its deadline holds them for an extra round, which would make a long queue still longer
    long deadlineMillis(boolean waitsForLocks) {
        long aheadMillis = DEADLINE_MILLIS + (waitsForLocks ? timeoutMillis : 0L);
        return hasMissedDeadline ? Item.NEVER - 1 : dependencies.host().now().wallMillis() + aheadMillis;
    }

    void retryAfterDeadline(List<GroupId> groups, Split split) {
        hasMissedDeadline = true;
        retry(groups, split);
    }

    /// Waits until a key of a blocking command has a different value than it had in the last attempt.
    void await(Blocked blocked, StoredKeys lastReadKeys) {
        operation = operation.withCommand(blocked.retryCommand());
        long waitedMillis = (dependencies.host().now().nanos() - startNanos) / NANOS_PER_MILLI;
        if (blocked.timeoutMillis() > 0 && waitedMillis >= blocked.timeoutMillis()) {
            answer(CommitMeter.Event.READ, Replies.NULL_ARRAY);
            return;
        }
        SortedMap<GroupId, Map<Key, @Nullable Item>> items = new TreeMap<>();
        for (Key key : blocked.keys()) {
            items.computeIfAbsent(operation.groupOf(key), _ -> new LinkedHashMap<>())
                    .put(key, lastReadKeys.find(key));
        }
        long remainingMillis = blocked.timeoutMillis() == 0 ? 0 : blocked.timeoutMillis() - waitedMillis;
        Set<GroupId> waitingGroups = new TreeSet<>(items.keySet());
        items.forEach((group, groupItems) -> dependencies
                .rounds()
                .await(
                        group,
                        AwaitCommand.of(groupItems, remainingMillis),
                        client,
                        timeoutMillis,
                        () -> !waitingGroups.isEmpty() && dependencies.host().isClientWaiting(call.id()),
                        vote -> {
                            // Only the first reply wakes the request. Clearing the set ends the waits in the other
                            // groups.
                            if (!waitingGroups.isEmpty()) {
                                waitingGroups.clear();
                                onWakeUp(vote);
                            }
                        }));
    }

    private void onWakeUp(Rounds.Vote vote) {
        timeline = new Timeline(dependencies.self(), dependencies.host());
        if (!dependencies.host().isClientWaiting(call.id())) {
            answer(
                    CommitMeter.Event.READ,
                    BlockedCalls.interruptedReply(operation.commands().getFirst()));
        } else if (vote.is(Replies.NULL_ARRAY)) {
            answer(CommitMeter.Event.READ, Replies.NULL_ARRAY);
        } else {
            begin();
        }
    }

    void answer(CommitMeter.Event event, Reply reply) {
        if (!isAnswered) {
            isAnswered = true;
            dependencies.meter().count(event);
            dependencies.host().answer(call.id(), reply, timeline.served());
        }
    }

    /// Fails the request after a round with an error or a missing reply. The transaction has no effect.
    void fail(Rounds.Round round) {
        for (Rounds.Vote vote : round.votes().values()) {
            if (vote.reply() instanceof Reply.Failure failure) {
                answer(CommitMeter.Event.FAILED, failure);
                return;
            }
        }
        answer(CommitMeter.Event.FAILED, TIMED_OUT);
    }

    /// Reports to the client that the outcome is unknown. No reply is sent afterwards.
    void giveUp() {
        Invariant.check(!isAnswered, "a request must end only once");
        isAnswered = true;
        dependencies.meter().count(CommitMeter.Event.FAILED);
        // `true` says that the transaction may have been executed.
        dependencies.host().giveUp(call.id(), true);
    }
}
