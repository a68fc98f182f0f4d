package io.murmur.server.redis.leaderless.copy;

import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.ClusterView;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.leaderless.data.ContentReader;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.Set;
import java.util.stream.Collectors;

/// One `COPY`, `RENAME` or `MOVE`. It reads the source and writes the target, page by page if the source is a very
/// large collection. It then deletes what it has read, so a concurrent write to the source survives.
final class KeyCopy {
    private static final long LAST_CURSOR = -1;
    private static final Reply SOURCE_CHANGED =
            new Reply.Failure("TRYAGAIN", "the source key was replaced during the copy; nothing was done");
    private static final Reply PARTLY_COPIED = new Reply.Failure(
            "UNKNOWN",
            "the target key may have only some of the elements; the source is unchanged. Delete the target, and retry");
    private static final Reply OLD_KEY_MAY_REMAIN = new Reply.Failure(
            "UNKNOWN", "the new key was written, but the old key may still exist; delete the old key, or retry");

    enum Kind {
        COPY,
        COPY_REPLACE,
        RENAME,
        MOVE
    }

    private final Call call;
    private final DataDependencies dependencies;
    private final Kind kind;
    private final Key source;
    private final Key target;
    private final ContentWriter writer;
    private final boolean isStaged;

    KeyCopy(Call call, DataDependencies dependencies, Kind kind, Key source, Key target) {
        this.call = call;
        this.dependencies = dependencies;
        this.kind = kind;
        this.source = source;
        this.target = target;
        this.writer = new ContentWriter(call, dependencies, target, Replies.ZERO);
        this.isStaged = dependencies.expiryOptions().cluster().hasStagedCopies();
    }

    void start() {
        reader(CausalPast.EMPTY).read(source, 0, (first, _) -> onFirstPage(first), call::answer);
    }

    private ContentReader reader(CausalPast read) {
        ContentReader reader = ContentReader.ofPages(call, dependencies, 0);
        return deletesSource() ? reader.moving(read) : reader;
    }

    private boolean deletesSource() {
        return kind == Kind.RENAME || kind == Kind.MOVE;
    }

    private void onFirstPage(ContentPage first) {
        KeyContent content = first.content();
        if (content == null) {
            call.answer(kind == Kind.RENAME ? Reply.error("no such key") : Replies.ZERO);
        } else if (source.equals(target)) {
            call.answer(Replies.OK);
        } else {
            writer.checkTarget(kind == Kind.RENAME || kind == Kind.COPY_REPLACE, () -> {
                if (first.next() != 0 && isStaged) {
                    writer.writePage(content, false, () -> readNext(first, first.next()));
                } else {
                    writer.write(content, () -> readNext(first, first.next()));
                }
            });
        }
    }

    private void readNext(ContentPage first, long cursor) {
        if (cursor == 0) {
            finish(first);
        } else if (call.renewTimeout()) {
            reader(first.past()).read(source, cursor, (page, _) -> onPage(first, page), this::fail);
        } else {
            fail(FailureReplies.of(Failure.TRY_AGAIN));
        }
    }

    private void onPage(ContentPage first, ContentPage page) {
        call.setRetainedBytes(0);
        KeyContent elements = page.content();
        Runnable next = () -> readNext(first, page.next());
        if (!page.continues(first)) {
            fail(SOURCE_CHANGED);
        } else if (isStaged) {
            writer.writePage(elements, page.next() == 0, next);
        } else if (elements == null) {
            next.run();
        } else {
            // During an upgrade, the copy cannot be staged, so readers see each page as soon as it is written.
            var write = new WriteContent(elements.content(), elements.expiry());
            call.submit(dependencies.newWrite(target, write, CausalPast.EMPTY), outcome -> {
                if (outcome instanceof Outcome.Written written && written.existed()) {
                    next.run();
                } else {
                    call.answer(PARTLY_COPIED);
                }
            });
        }
    }

    private void fail(Reply reason) {
        call.answer(isStaged ? reason : PARTLY_COPIED);
    }

    /// Returns the history that the delete of the source supersedes. It also tells linked regions to await the target.
    private CausalPast deletedPast(ContentPage first) {
        ClusterView cluster = dependencies.expiryOptions().cluster();
        Set<NodeId> members =
                cluster.current().nodes().stream().map(ClusterNode::id).collect(Collectors.toSet());
        return cluster.hasLinks()
                ? MoveMark.afterCopy(
                        first.past(),
                        cluster.current().partitions().of(target),
                        target,
                        MoveMark.ofMembers(writer.written(), members))
                : first.past();
    }

    private void finish(ContentPage first) {
        Reply done = kind == Kind.RENAME ? Replies.OK : Reply.number(1);
        if (!deletesSource()) {
            call.answer(done);
            return;
        }
        boolean _ = call.renewTimeout();
        call.submit(dependencies.newWrite(source, new Mutation.Delete(), deletedPast(first)), outcome -> {
            if (!(outcome instanceof Outcome.Written) || first.identity() == 0) {
                call.answer(outcome instanceof Outcome.Written ? done : OLD_KEY_MAY_REMAIN);
            } else {
                // One replica has kept the counter sums that were copied (`HeldSums`). A read spreads them to a
                // quorum.
                ContentReader.ofPages(call, dependencies, 0)
                        .read(source, LAST_CURSOR, (_, _) -> call.answer(done), _ -> call.answer(done));
            }
        });
    }
}
