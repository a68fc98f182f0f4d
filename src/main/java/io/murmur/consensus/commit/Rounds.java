package io.murmur.consensus.commit;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keyspace.Client;
import io.murmur.machine.LookupTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Collection;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Sends the requests of a commit protocol ([TransactionStep]) to the participants, and collects the replies. A
/// *round* sends one request to each of several groups, and ends when all of them have replied or timed out. Not
/// thread-safe.
final class Rounds {

    /// The start of the request and connection numbers. They are negative, so they never collide with those of
    /// clients.
    private static final long FIRST_NUMBER = Long.MIN_VALUE / 2;

    /// Replaces a reply that would exceed the coordinator's size limit. The participant may have prepared the
    /// transaction.
    static final Reply DROPPED =
            new Reply.Failure("TOOLARGE", "the values of these keys are too large for one reply; nothing was done");

    /// The outcome of one request to a participant.
    ///
    /// @param reply the reply, or null if none arrived in time
    /// @param mayHaveRun if there is no reply, whether the request may still take effect
    record Vote(
            @Nullable Reply reply,
            boolean mayHaveRun,
            @Nullable Served served) {

        boolean is(Reply expected) {
            return expected.equals(reply);
        }

        /// Returns whether it is unknown if the participant has executed the request.
        boolean isUnknown() {
            return reply == null ? mayHaveRun : is(DROPPED);
        }
    }

    /// The outcomes of one round, by group.
    ///
    /// @param last the outcome that completed the round, or null if the round had no groups
    record Round(SortedMap<GroupId, Vote> votes, @Nullable Vote last) {

        /// Returns the reply of a group, which must have replied.
        Reply replyOf(GroupId group) {
            return Objects.requireNonNull(
                    Objects.requireNonNull(votes.get(group)).reply());
        }

        boolean all(Predicate<Vote> predicate) {
            return votes.values().stream().allMatch(predicate);
        }

        boolean any(Predicate<Vote> predicate) {
            return votes.values().stream().anyMatch(predicate);
        }
    }

    private record PendingRequest(Consumer<Vote> callback, BooleanSupplier isAwaited) {}

    private final CoordinatorHost host;
    private final LookupTable<Long, PendingRequest> pending = new LookupTable<>();
    private long lastNumber = FIRST_NUMBER;

    Rounds(CoordinatorHost host) {
        this.host = host;
    }

    /// Returns whether the request with this id was sent by this class.
    static boolean isOwnRequest(long id) {
        return id < 0;
    }

    /// Sends an operation to each of the given groups, and calls `callback` when all requests have ended.
    ///
    /// @param acceptsBytes is called once with the size of each reply. If it returns false, the reply is replaced
    ///     by [#DROPPED]
    void send(
            Collection<GroupId> groups,
            Function<GroupId, GroupOperation> operations,
            Client client,
            int timeoutMillis,
            LongPredicate acceptsBytes,
            Consumer<Round> callback) {
        SortedMap<GroupId, Vote> votes = new TreeMap<>();
        if (groups.isEmpty()) {
            callback.accept(new Round(votes, null));
        }
        int groupCount = groups.size();
        for (GroupId group : groups) {
            Consumer<Vote> onVote = vote -> {
                Reply reply = vote.reply();
                boolean isWithinLimit = reply == null || acceptsBytes.test(Replies.estimateBytes(reply));
                Vote acceptedVote = isWithinLimit ? vote : new Vote(DROPPED, true, vote.served());
                votes.put(group, acceptedVote);
                if (votes.size() == groupCount) {
                    callback.accept(new Round(votes, acceptedVote));
                }
            };
            send(group, operations.apply(group), client, false, timeoutMillis, new PendingRequest(onVote, () -> true));
        }
    }

    /// Sends a blocking command, which waits for as long as `isAwaited` returns true.
    void await(
            GroupId group,
            Request command,
            Client client,
            int timeoutMillis,
            BooleanSupplier isAwaited,
            Consumer<Vote> callback) {
        send(
                group,
                new GroupOperation.Command(command),
                client,
                true,
                timeoutMillis,
                new PendingRequest(callback, isAwaited));
    }

    /// Sends one request. Each request has its own connection number, so that it never waits behind another request.
    private void send(
            GroupId group,
            GroupOperation operation,
            Client client,
            boolean mayBlock,
            int timeoutMillis,
            PendingRequest pendingRequest) {
        long number = ++lastNumber;
        pending.put(number, pendingRequest);
        // The number serves as both the request id and the connection id.
        host.call(group, new GroupRequest(number, number, client, mayBlock, operation), timeoutMillis);
    }

    /// Passes the outcome of the request with this id to its callback.
    void complete(long id, Vote vote) {
        Objects.requireNonNull(pending.remove(id)).callback().accept(vote);
    }

    boolean isAwaited(long id) {
        PendingRequest pendingRequest = pending.get(id);
        return pendingRequest != null && pendingRequest.isAwaited().getAsBoolean();
    }
}
