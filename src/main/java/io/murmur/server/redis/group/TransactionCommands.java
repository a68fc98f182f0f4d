package io.murmur.server.redis.group;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.leaderless.execution.LeaderlessTransactions;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import io.murmur.server.redis.session.WatchedKeys;
import io.murmur.server.redis.statistics.RefusedCommands;
import java.util.Collections;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Handles `MULTI`, `EXEC`, `DISCARD`, `WATCH` and `UNWATCH`.
///
/// A transaction on keys of `raft` namespaces is executed at `EXEC` by [GroupTransactions]. [LeaderlessTransactions]
/// executes one on leaderless keys. Both may also contain commands about the server ([NodeReplies]). Any other
/// transaction is queued as usual, and `EXEC` then rejects it as a whole.
///
/// `MULTI` itself is accepted even if the transaction cannot succeed, because clients send a transaction without
/// waiting for replies. If `MULTI` were rejected, the following commands would be executed one by one, and again with
/// each retry of the transaction.
public final class TransactionCommands {

    private static final Reply ONCE_NEEDS_RAFT = new Reply.Failure(
            "EXECABORT",
            "Transaction discarded, not executed: with KV.ONCE, a transaction needs keys of a namespace with protocol"
                    + " = raft.");
    private static final Reply WATCHED_ELSEWHERE = new Reply.Failure(
            "EXECABORT",
            "Transaction discarded, not executed: a watched key is in a namespace with protocol = raft, but a command"
                    + " is not.");

    private final @Nullable GroupTransactions groupTransactions;
    private final LeaderlessTransactions leaderless;
    private final RefusedCommands refused;

    /// @param groupTransactions executes transactions on Raft groups; null if there are no `raft` namespaces
    public TransactionCommands(
            @Nullable GroupTransactions groupTransactions, LeaderlessTransactions leaderless, RefusedCommands refused) {
        this.refused = refused;
        this.leaderless = leaderless;
        this.groupTransactions = groupTransactions;
    }

    /// Registers the handlers of these commands and of `KV.ONCE`.
    public void registerIn(CommandRegistry registry) {
        OnceCommands onceCommands = new OnceCommands(
                registry, () -> groupTransactions == null || groupTransactions.hasSequencedOnce(), refused);
        registry.serveUnqueued("MULTI", this::begin)
                .serveUnqueued("EXEC", call -> execute(call, registry, onceCommands))
                .serveUnqueued("DISCARD", TransactionCommands::discard)
                .serveUnqueuedExclusively("WATCH", this::watch)
                .serve(OnceCommands.NAME, onceCommands::handle)
                .serve("UNWATCH", call -> {
                    call.session().watch(WatchedKeys.NONE);
                    call.answer(Replies.OK);
                });
    }

    private void begin(Call call) {
        if (call.session().transaction() != null) {
            call.answer(Reply.error("MULTI calls can not be nested"));
            return;
        }
        call.session().beginTransaction();
        if (groupTransactions != null) {
            groupTransactions.begin(Objects.requireNonNull(call.session().transaction()));
        }
        call.answer(Replies.OK);
    }

    /// Handles `EXEC`, or a `KV.ONCE` that ends the transaction. The connection leaves the transaction regardless of
    /// the reply.
    private void execute(Call call, CommandRegistry registry, OnceCommands onceCommands) {
        Session session = call.session();
        Transaction transaction = session.transaction();
        if (transaction == null) {
            session.endTransaction(false);
            call.answer(Reply.error("EXEC without MULTI"));
            return;
        }
        // A plain EXEC has no arguments, so a longer request is a KV.ONCE.
        boolean isOnce = call.request().size() > 1;
        boolean isDiscard = GroupTransactions.isDiscard(call.request());
        WatchedKeys watched = isDiscard ? WatchedKeys.NONE : session.watched();
        boolean isWatchBroken = !isDiscard && session.isWatchBroken();
        session.watch(WatchedKeys.NONE);
        boolean isLeaderless = transaction.group() == null
                && (transaction.isLeaderless() || !watched.leaderless().isEmpty());
        Reply onceError = isOnce ? onceCommands.validateTransactionEnd(call.request(), session) : null;
        // An error of KV.ONCE takes precedence.
        Reply refusal = onceError != null ? onceError : transaction.refusal();
        if (refusal == null && watched.equals(WatchedKeys.UNWATCHABLE)) {
            leaderless.recordRefusedWatch(session, transaction);
        }
        refusal = refusal == null && isLeaderless ? leaderlessRefusal(session, transaction, watched, isOnce) : refusal;
        session.endTransaction(refusal != null);
        if (refusal != null) {
            call.answer(session.database() == 0 || isOnce ? refusal : errorPerCommand(transaction, refusal));
            return;
        }
        NodeReplies replies = new NodeReplies(call, registry, transaction.nodeCommands());
        // With no command for a group and no watched key, no leader needs to be asked.
        if (isWatchBroken || (transaction.commands().isEmpty() && watched.equals(WatchedKeys.NONE))) {
            replies.completeWith(isDiscard || isWatchBroken ? Replies.NULL_ARRAY : Replies.EMPTY_ARRAY);
        } else if (isLeaderless) {
            leaderless.execute(call, transaction, watched.leaderless(), replies::completeWith);
        } else if (groupTransactions != null) {
            groupTransactions.execute(call, transaction, watched, replies::completeWith);
        } else {
            call.answer(GroupTransactions.unwatchableError(session));
        }
    }

    private @Nullable Reply leaderlessRefusal(
            Session session, Transaction transaction, WatchedKeys watched, boolean isOnce) {
        if (isOnce) {
            transaction.commands().stream()
                    .filter(queued -> queued.facts().keys().hasKeys())
                    .findFirst()
                    .ifPresent(queued -> NamespaceErrors.recordNeedsRaft(
                            refused, OnceCommands.NAME, queued.facts(), queued.request()));
            return ONCE_NEEDS_RAFT;
        } else if (watched.group() != null) {
            return WATCHED_ELSEWHERE;
        }
        return watched.equals(WatchedKeys.UNWATCHABLE)
                ? GroupTransactions.unwatchableError(session)
                : leaderless.refusalOf(session, transaction, watched.leaderless());
    }

    /// Returns the reply to a rejected `EXEC` in a database other than 0: an array with an error for each command.
    /// After a single error, phpredis reconnects without selecting its database again. It would then use the keys
    /// of other applications in database 0.
    private static Reply errorPerCommand(Transaction transaction, Reply refusal) {
        return new Reply.Array(Collections.nCopies(transaction.queuedCount(), refusal));
    }

    /// Handles `DISCARD`. It also succeeds after a rejected `EXEC`, although that has already discarded the commands.
    ///
    /// The cluster client of phpredis sends `DISCARD` in that situation, and does not read an error reply to its
    /// end. It would take the rest of the error as the reply to its next command, and from then on return the value
    /// of one key for another.
    private static void discard(Call call) {
        Session session = call.session();
        boolean isDiscarded = session.transaction() != null || session.wasRefusedAtExec();
        if (session.transaction() != null) {
            // Outside a transaction, the keys stay watched because the client still relies on them at its next EXEC.
            session.watch(WatchedKeys.NONE);
        }
        session.endTransaction(false);
        call.answer(isDiscarded ? Replies.OK : Reply.error("DISCARD without MULTI"));
    }

    /// Handles a `WATCH` that [GroupRouter] did not take.
    private void watch(Call call) {
        if (call.session().transaction() == null) {
            leaderless.watch(call);
        } else {
            call.answer(GroupTransactions.WATCH_INSIDE_MULTI);
        }
    }
}
