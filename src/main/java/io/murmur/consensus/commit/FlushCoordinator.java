package io.murmur.consensus.commit;

import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Coordinates one `FLUSHDB` or `FLUSHALL` across Raft groups. Not thread-safe.
///
/// All groups finish a [FlushStep] before the next step begins. A transaction across groups therefore cannot read
/// from a group that has not marked its old keys yet, and write to a group that has.
///
/// If a group loses its leader, all groups start again, because old data may have moved out of that group.
public final class FlushCoordinator {

    private static final int ATTEMPTS_MAX = 8;

    /// The maximum number of concurrent steps that can cause an election or delete a page of keys. The limit keeps a
    /// flush from delaying other clients.
    private static final int SLOW_STEPS_IN_FLIGHT_MAX = 16;

    /// The maximum number of all other concurrent steps. It is higher, because transactions wait for these steps.
    private static final int QUICK_STEPS_IN_FLIGHT_MAX = 256;

    /// The outcome of a flush.
    public enum Outcome {
        /// No data from before the flush is left.
        COMPLETE,
        /// A node runs an older version that does not support these steps.
        UNSUPPORTED,
        FAILED
    }

    /// Sends the steps to the groups, and receives the outcome.
    public interface Host {
        /// Sends a step to the leader of a group.
        ///
        /// @param onReply is called later with the reply, or with nil after a timeout
        void send(GroupId group, FlushStep step, Consumer<Reply> onReply);

        /// Returns whether the client is still waiting.
        boolean isAwaited();

        /// Receives the outcome of the flush.
        ///
        /// @param deletedKeys the number of keys that are known to have been deleted
        /// @param mayHaveDeleted false if the flush had no effect
        void ended(Outcome finalOutcome, long deletedKeys, boolean mayHaveDeleted);
    }

    private record Task(GroupId group, long argument) {}

    private final List<GroupId> groups;
    private final List<GroupId> transactionalGroups;
    private final int databases;
    private final Host host;

    /// The groups that have begun this attempt and have not finished it, each with the token that its leader
    /// returned.
    private final SortedMap<GroupId, Long> tokens = new TreeMap<>();

    private final ArrayDeque<Task> tasks = new ArrayDeque<>();
    private FlushStep.Kind kind = FlushStep.Kind.BEGIN;
    private int inFlight;
    private int attempts;
    private long id;
    private boolean hasFailed;
    private long deletedKeys;
    private boolean hasMarked;

    /// The outcome to report. It is set only if another attempt would not help.
    private @Nullable Outcome finalOutcome;

    /// Creates the coordinator of one flush.
    ///
    /// @param isTransactional tests whether a group takes part in transactions across groups
    /// @param databases the databases to flush, as a bit set
    public FlushCoordinator(
            List<GroupId> groups, Predicate<GroupId> isTransactional, int databases, Host host, Safeguards safeguards) {
        this.groups = groups;
        this.transactionalGroups = safeguards.has(Safeguard.FLUSH_HOLDS_TRANSACTIONS)
                ? groups.stream().filter(isTransactional).toList()
                : List.of();
        this.databases = databases;
        this.host = host;
    }

    /// Starts an attempt. The id identifies the flush in change feeds.
    public void begin(long flushId) {
        id = flushId;
        attempts++;
        tokens.clear();
        startStep(FlushStep.Kind.BEGIN, groups, databases);
    }

    private void startStep(FlushStep.Kind nextKind, Collection<GroupId> receivers, long argument) {
        Invariant.check(inFlight == 0, "all groups must finish a step of a flush before the next step begins");
        kind = nextKind;
        hasFailed = false;
        hasMarked |= nextKind == FlushStep.Kind.MARK && !receivers.isEmpty();
        tasks.clear();
        receivers.forEach(group -> tasks.add(new Task(group, argument)));
        sendPendingTasks();
    }

    /// Sends queued tasks up to the concurrency limit. When none is in flight, it starts the next step, or `END`
    /// after a failure.
    private void sendPendingTasks() {
        boolean isSlow = kind == FlushStep.Kind.BEGIN || kind == FlushStep.Kind.PAGE;
        while (!hasFailed
                && !tasks.isEmpty()
                && inFlight < (isSlow ? SLOW_STEPS_IN_FLIGHT_MAX : QUICK_STEPS_IN_FLIGHT_MAX)) {
            Task task = tasks.remove();
            inFlight++;
            host.send(
                    task.group(),
                    new FlushStep(kind, tokens.getOrDefault(task.group(), 0L), task.argument()),
                    reply -> {
                        inFlight--;
                        boolean isAwaited = host.isAwaited();
                        if (kind != FlushStep.Kind.END) {
                            handleReply(task.group(), reply);
                            hasFailed |= !isAwaited && !tasks.isEmpty();
                        }
                        sendPendingTasks();
                    });
        }
        if (inFlight == 0 && hasFailed) {
            startStep(FlushStep.Kind.END, tokens.keySet(), 0);
        } else if (inFlight == 0) {
            startNextStep();
        }
    }

    private void handleReply(GroupId group, Reply reply) {
        if (kind == FlushStep.Kind.BEGIN && reply instanceof Reply.Int(var token)) {
            tokens.put(group, token);
        } else if (reply instanceof Reply.Array(var parts) && parts.size() == 1) {
            // An array with one element means that the group has deleted its last page.
            tokens.remove(group);
        } else if (reply instanceof Reply.Array(var parts)) {
            // The reply holds the number of deleted keys, and the argument that requests the next page.
            deletedKeys += ((Reply.Int) parts.getFirst()).value();
            tasks.add(new Task(group, ((Reply.Int) parts.getLast()).value()));
        } else if (!reply.equals(Replies.OK)) {
            hasFailed = true;
            // A key that is still locked in the second attempt probably belongs to a blocked transaction.
            if (reply instanceof Reply.Failure(var code, _) && (attempts > 1 || !code.equals("TRYAGAIN"))) {
                finalOutcome = code.equals("NOTSUPPORTED") ? Outcome.UNSUPPORTED : Outcome.FAILED;
            } else if (kind == FlushStep.Kind.BEGIN) {
                finalOutcome = Outcome.FAILED;
            }
        }
    }

    private void startNextStep() {
        switch (kind) {
            case BEGIN -> startStep(FlushStep.Kind.HOLD, transactionalGroups, 0);
            case HOLD -> startStep(FlushStep.Kind.MARK, groups, id);
            case MARK -> startStep(FlushStep.Kind.PAGE, groups, 0);
            case PAGE -> host.ended(Outcome.COMPLETE, deletedKeys, hasMarked);
            case END -> {
                if (finalOutcome == null && attempts < ATTEMPTS_MAX && host.isAwaited()) {
                    begin(id);
                } else {
                    host.ended(Objects.requireNonNullElse(finalOutcome, Outcome.FAILED), deletedKeys, hasMarked);
                }
            }
        }
    }
}
