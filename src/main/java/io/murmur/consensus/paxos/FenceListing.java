package io.murmur.consensus.paxos;

import io.murmur.consensus.group.WantedRows;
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
/// registers from a majority. If that majority does not agree on a register, the register is read through the
/// proposer. Not thread-safe.
public final class FenceListing implements GroupTask.Work {

    /// The internal command `KV.FENCES [key]`, which reads the page of registers after a key. Without a key, it reads
    /// the first page. Clients cannot send it.
    ///
    /// The reply has three elements:
    /// 1. the last key of the page, or nil if there are no more pages,
    /// 2. the highest token of these registers and of all purged registers, and
    /// 3. a key and a token for each fence.
    public static final String COMMAND = "KV.FENCES";

    private static final int PAGE_ROWS = 500;

    private final Site site;
    private final Proposer proposer;
    private final Execution execution;
    private final GroupTask task;
    private final Map<Key, Long> fences = new TreeMap<>();
    private @Nullable Key last;
    private long lastToken;
    private int reading;

    FenceListing(Site site, Proposer proposer, Execution execution, GroupTask task, Request request) {
        this.site = site;
        this.proposer = proposer;
        this.execution = execution;
        this.task = task;
        Key after = request.size() > 1 ? Key.ofOwned(request.at(1)) : Key.beforeHash(0);
        var rows = new WantedRows(after, PAGE_ROWS, Key.ALL_DATABASES);
        task.survey = new Survey(site, PaxosMessage.Terms.NONE, rows, List.of(site.self));
    }

    @Override
    public void proceed() {
        Survey survey = task.survey;
        if (survey != null && survey.hasMajority() && survey.has(site.self)) {
            task.survey = null;
            last = survey.upTo();
            survey.pages()
                    .forEach(page ->
                            lastToken = Math.max(lastToken, page.forgotten().token()));
            survey.registers().forEach((key, copies) -> look(key, copies.agreedBy(site.replicas())));
        }
        if (task.survey == null && reading == 0) {
            task.answer(Reply.listing(
                    last == null ? Replies.NULL : Reply.bulk(last.bytes()),
                    Reply.number(lastToken),
                    new Reply.Listing(fences.entrySet().stream()
                            .map(fence ->
                                    Reply.listing(Reply.bulk(fence.getKey().bytes()), Reply.number(fence.getValue())))
                            .toList())));
        }
    }

    private void look(Key key, @Nullable Proposal agreed) {
        if (agreed != null && agreed.isComplete()) {
            add(key, agreed);
            return;
        }
        reading++;
        proposer.read(key, chosen -> {
            reading--;
            if (chosen == null) {
                task.decline();
            } else {
                add(key, chosen);
            }
        });
    }

    private void add(Key key, Proposal chosen) {
        Register register = new Register(key, chosen);
        lastToken = Math.max(lastToken, Pages.numberIn(register.find(HiddenKeys.LAST_TOKEN)));
        long fence = Pages.numberIn(register.find(HiddenKeys.fence(key)));
        if (fence > 0 && execution.isHere(key)) {
            fences.put(key, fence);
        }
    }
}
