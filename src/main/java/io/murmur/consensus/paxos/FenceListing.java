package io.murmur.consensus.paxos;

import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Pages;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Lists the fences of a group, which are the highest fencing tokens that its keys have seen. It reads one page of
/// registers from a majority, with a [Survey]. If that majority does not agree on a register, the register is read
/// through the proposer. Not thread-safe.
public final class FenceListing implements GroupTask.Work {

    /// The internal command `KV.FENCES [key]`, which reads the page of registers after a key. Without a key, it reads
    /// the first page. Clients cannot send it.
    ///
    /// The reply has three elements:
    /// 1. the last key of the page, or nil if there are no more pages,
    /// 2. the highest token of these registers, of all purged registers, and the token floor, and
    /// 3. a key and a token for each fence.
    public static final String COMMAND = "KV.FENCES";

    private static final int PAGE_ROWS = 500;

    private final ReplicaContext context;
    private final Proposer proposer;
    private final Execution execution;
    private final GroupTask task;
    private final Map<Key, Long> fences = new TreeMap<>();
    private @Nullable Key lastKey;
    private long lastToken;
    private int pendingReads;

    FenceListing(ReplicaContext context, Proposer proposer, Execution execution, GroupTask task, Request request) {
        this.context = context;
        this.proposer = proposer;
        this.execution = execution;
        this.task = task;
        this.lastToken = execution.tokenFloor();
        Key startAfter = request.size() > 1 ? Key.ofOwned(request.bytesAt(1)) : Key.beforeHash(0);
        var rows = new WantedRows(startAfter, PAGE_ROWS, Key.ALL_DATABASES);
        // Only this replica sends values. The others send just their ballots, which are enough to check for
        // agreement.
        task.survey = new Survey(context, PaxosMessage.Terms.NONE, rows, List.of(context.self));
    }

    @Override
    public void proceed() {
        Survey survey = task.survey;
        if (survey != null && survey.hasMajority() && survey.hasReplied(context.self)) {
            task.survey = null;
            lastKey = survey.lastCoveredKey();
            survey.pages()
                    .forEach(page ->
                            lastToken = Math.max(lastToken, page.purgeHistory().token()));
            survey.registers().forEach((key, copies) -> addOrRead(key, copies.agreedBy(context.replicas())));
        }
        if (task.survey == null && pendingReads == 0) {
            task.complete(Reply.array(
                    lastKey == null ? Replies.NULL : Reply.bulk(lastKey.bytes()),
                    Reply.number(lastToken),
                    new Reply.Array(fences.entrySet().stream()
                            .map(fence ->
                                    Reply.array(Reply.bulk(fence.getKey().bytes()), Reply.number(fence.getValue())))
                            .toList())));
        }
    }

    private void addOrRead(Key key, @Nullable Proposal agreed) {
        // Without agreement, or without the agreed value itself, only a read through the proposer can tell the fence.
        if (agreed != null && agreed.isComplete()) {
            addFence(key, agreed);
            return;
        }
        pendingReads++;
        proposer.read(key, chosen -> {
            pendingReads--;
            if (chosen == null) {
                task.decline();
            } else {
                addFence(key, chosen);
            }
        });
    }

    private void addFence(Key key, Proposal chosen) {
        Register register = new Register(key, chosen);
        lastToken = Math.max(lastToken, Pages.decodeCounter(register.find(HiddenKeys.LAST_TOKEN)));
        long fence = Pages.decodeCounter(register.find(HiddenKeys.fence(key)));
        if (fence > 0 && execution.belongsToGroup(key)) {
            fences.put(key, fence);
        }
    }
}
