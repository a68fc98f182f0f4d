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
    private static final int PAGES_AT_ONCE = 16;

    private record Page(GroupId group, int database, long fromHash) {}

    /// The result of this step.
    ///
    /// @param keys the number of keys that are known to be deleted
    /// @param mayBeMore whether further keys may have been deleted
    /// @param raft how the coordinated flush of the Raft groups ended
    record Deleted(long keys, boolean mayBeMore, FlushCoordinator.Ending raft) {}

    private final Call call;
    private final GroupPlan plan;
    private final ClientCommands commands;
    private final int timeoutMillis;
    private final Consumer<Deleted> then;
    private final ArrayDeque<Page> pages = new ArrayDeque<>();
    private FlushCoordinator.Ending raft = FlushCoordinator.Ending.FAILED;
    private int inFlight;
    private long keys;
    private boolean mayBeMore;

    GroupFlush(Call call, GroupPlan plan, ClientCommands commands, int timeoutMillis, Consumer<Deleted> then) {
        this.call = call;
        this.plan = plan;
        this.commands = commands;
        this.timeoutMillis = timeoutMillis;
        this.then = then;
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
                .begin();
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
    public void ended(FlushCoordinator.Ending ending, long deleted, boolean mayHaveDeleted) {
        raft = ending;
        keys = deleted;
        mayBeMore = mayHaveDeleted;
        pages.removeIf(page -> ending == FlushCoordinator.Ending.COMPLETE && isRaft(page.group()));
        proceed();
    }

    private void proceed() {
        while (inFlight < PAGES_AT_ONCE && !pages.isEmpty()) {
            inFlight++;
            sendPage(pages.remove());
        }
        if (inFlight == 0) {
            then.accept(new Deleted(keys, mayBeMore, raft));
        }
    }

    private void sendPage(Page page) {
        Request command = Request.of(ListingCommands.FLUSH_PAGE, Long.toString(page.fromHash()));
        submit(
                page.group(),
                page.database(),
                new GroupOperation.Command(command),
                Replies.ZERO,
                reply -> onPageReply(page, reply));
    }

    /// Sends an operation to a group. If no reply arrives and the operation may have been executed, `answered`
    /// receives nil.
    ///
    /// @param notExecuted the reply that `answered` receives if the operation was certainly not executed
    private void submit(
            GroupId group, int database, GroupOperation operation, Reply notExecuted, Consumer<Reply> answered) {
        var request = new GroupRequest(0, call.session().id(), database, operation);
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        commands.submit(group, request, timeoutMillis, new ClientCommands.Receiver() {
            @Override
            public void answered(Reply reply, Served served) {
                answer.complete(reply);
            }

            @Override
            public void gaveUp(boolean mayHaveRun) {
                answer.complete(mayHaveRun ? Replies.NULL : notExecuted);
            }

            @Override
            public void overloaded() {
                answer.complete(notExecuted);
            }
        });
        call.await(answer, answered);
    }

    /// Handles the reply for one page, and queues the next page of the same group.
    ///
    /// @param reply the group's reply. If none arrived, it is nil if the page may have been deleted, and 0
    ///     otherwise
    private void onPageReply(Page page, Reply reply) {
        inFlight--;
        if (reply instanceof Reply.Array(var parts)) {
            // The reply has the number of deleted keys and, unless this was the last page, the next hash.
            keys += ((Reply.Int) parts.getFirst()).value();
            if (parts.size() > 1) {
                pages.addFirst(new Page(page.group(), page.database(), ((Reply.Int) parts.getLast()).value()));
            }
        } else {
            mayBeMore |= reply.equals(Replies.NULL);
            pages.removeIf(other -> other.group().equals(page.group()));
        }
        if (!call.renewTimeout()) {
            pages.clear();
        }
        proceed();
    }
}
