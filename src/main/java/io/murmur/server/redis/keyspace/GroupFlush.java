package io.murmur.server.redis.keyspace;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.commit.FlushCoordinator;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keys.ListingCommands;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/// The first step of `FLUSHDB` and `FLUSHALL`: asks the Raft and Paxos groups to delete their keys page by page.
///
/// A [FlushCoordinator] flushes the Raft groups. Paxos groups need no coordinator, because their commands cannot move
/// data between keys. They are sent independent commands that each delete one page. Raft groups are sent those
/// commands too if the coordinator did not complete.
///
/// Errors of the page commands are ignored. [Flush] then deletes the remaining keys one by one, and reports the error
/// if that also fails.
final class GroupFlush implements FlushCoordinator.Host {

    /// The maximum number of pages in flight, so that other clients are not delayed.
    private static final int CONCURRENT_PAGES_MAX = 16;

    private record Page(GroupId group, int database, long fromHash) {}

    /// The result of this step.
    ///
    /// @param deletedKeys the number of keys that are known to be deleted
    /// @param mayHaveDeletedMore whether further keys may have been deleted
    /// @param raftEnding how the coordinated flush of the Raft groups ended
    record Result(long deletedKeys, boolean mayHaveDeletedMore, FlushCoordinator.Outcome raftEnding) {}

    private final Call call;
    private final GroupPlan plan;
    private final ClientCommands commands;
    private final int timeoutMillis;
    private final Consumer<Result> onDone;
    private final ArrayDeque<Page> pages = new ArrayDeque<>();
    private FlushCoordinator.Outcome raftEnding = FlushCoordinator.Outcome.FAILED;
    private int inFlight;
    /// Identifies this flush in change feeds.
    private final long id = ThreadLocalRandom.current().nextLong();

    private long deletedKeys;
    private boolean mayHaveDeletedMore;

    GroupFlush(Call call, GroupPlan plan, ClientCommands commands, int timeoutMillis, Consumer<Result> onDone) {
        this.call = call;
        this.plan = plan;
        this.commands = commands;
        this.timeoutMillis = timeoutMillis;
        this.onDone = onDone;
    }

    void begin(List<GroupId> groups, int firstDatabase, int lastDatabase) {
        for (int database = firstDatabase; database <= lastDatabase; database++) {
            for (GroupId group : groups) {
                pages.add(new Page(group, database, 0));
            }
        }
        new FlushCoordinator(
                        groups.stream().filter(this::isRaft).toList(),
                        group -> plan.namespaceOf(group).commit() != CommitProtocol.OFF,
                        // A bit mask with the bits from `firstDatabase` to `lastDatabase` set.
                        (2 << lastDatabase) - (1 << firstDatabase),
                        this,
                        Safeguards.ALL)
                .begin(id);
    }

    private boolean isRaft(GroupId group) {
        return !plan.namespaceOf(group).isPaxos();
    }

    @Override
    public void send(GroupId group, FlushStep step, Consumer<Reply> answered) {
        submit(group, 0, step, Replies.NULL, answered);
    }

    @Override
    public boolean isAwaited() {
        return call.renewTimeout();
    }

    @Override
    public void ended(FlushCoordinator.Outcome ending, long deleted, boolean mayHaveDeleted) {
        raftEnding = ending;
        deletedKeys = deleted;
        mayHaveDeletedMore = mayHaveDeleted;
        pages.removeIf(page -> ending == FlushCoordinator.Outcome.COMPLETE && isRaft(page.group()));
        proceed();
    }

    private void proceed() {
        while (inFlight < CONCURRENT_PAGES_MAX && !pages.isEmpty()) {
            inFlight++;
            sendPage(pages.remove());
        }
        if (inFlight == 0) {
            onDone.accept(new Result(deletedKeys, mayHaveDeletedMore, raftEnding));
        }
    }

    private void sendPage(Page page) {
        Request command = isRaft(page.group())
                ? Request.ofWords(ListingCommands.FLUSH_PAGE, page.fromHash(), id)
                : Request.ofWords(ListingCommands.FLUSH_PAGE, page.fromHash());
        submit(
                page.group(),
                page.database(),
                new GroupOperation.Command(command),
                Replies.ZERO,
                reply -> onPageReply(page, reply));
    }

    /// Sends an operation to a group. If no reply arrives and the operation may have been executed, `onReply`
    /// receives nil.
    ///
    /// @param notExecuted the reply that `onReply` receives if the operation was certainly not executed
    private void submit(
            GroupId group, int database, GroupOperation operation, Reply notExecuted, Consumer<Reply> answered) {
        var request = new GroupRequest(0, call.session().id(), database, operation);
        CompletableFuture<Reply> replyFuture = new CompletableFuture<>();
        commands.submit(group, request, timeoutMillis, new ClientCommands.Receiver() {
            @Override
            public void onReply(Reply reply, Served served) {
                replyFuture.complete(reply);
            }

            @Override
            public void onNoReply(boolean mayHaveRun) {
                replyFuture.complete(mayHaveRun ? Replies.NULL : notExecuted);
            }

            @Override
            public void onOverloaded() {
                replyFuture.complete(notExecuted);
            }
        });
        call.await(replyFuture, answered);
    }

    /// Handles the reply for one page, and queues the next page of the same group.
    ///
    /// @param reply the group's reply. If none arrived, it is nil if the page may have been deleted, and 0
    ///     otherwise
    private void onPageReply(Page page, Reply reply) {
        inFlight--;
        if (reply instanceof Reply.Array(var parts)) {
            // The reply has the number of deleted keys and, unless this was the last page, the next hash.
            deletedKeys += ((Reply.Int) parts.getFirst()).value();
            if (parts.size() > 1) {
                pages.addFirst(new Page(page.group(), page.database(), ((Reply.Int) parts.getLast()).value()));
            }
        } else {
            mayHaveDeletedMore |= reply.equals(Replies.NULL);
            pages.removeIf(other -> other.group().equals(page.group()));
        }
        if (!call.renewTimeout()) {
            pages.clear();
        }
        proceed();
    }
}
