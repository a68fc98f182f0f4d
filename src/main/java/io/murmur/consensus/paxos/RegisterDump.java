package io.murmur.consensus.paxos;

import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.StoredReply;
import io.murmur.engine.keys.KeyCommands;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads a page of keys for a backup, with the replies that `KV.ONCE` keeps for them. A key and its replies come from
/// the same chosen value, so the backup has the reply of a command exactly if it has the effect.
///
/// The page is read from a majority, with a [Survey]. If that majority does not agree on a register, the register is
/// read through the proposer. Not thread-safe.
public final class RegisterDump implements GroupTask.Work {

    /// The internal command `KV.REGISTERS [key]`, which reads the page of registers after a key. Without a key, it
    /// reads the first page. Clients cannot send it.
    ///
    /// The reply has the last key of the page, or nil if there are no more pages, and then a list of registers.
    /// Each has the key, the replies to `PEXPIRETIME` and `KV.DUMP`, and the [encoded][StoredReply#encode] replies.
    public static final String COMMAND = "KV.REGISTERS";

    private static final int PAGE_ROWS = 500;

    /// Limits the memory for values that the survey has not delivered, and whose size is therefore unknown.
    private static final int PROPOSER_READS_MAX = 64;

    private final ReplicaContext context;
    private final Proposer proposer;
    private final Execution execution;
    private final GroupTask task;
    private final NavigableMap<Key, Proposal> chosenValues = new TreeMap<>();
    private int pendingReads;

    RegisterDump(ReplicaContext context, Proposer proposer, Execution execution, GroupTask task, Request request) {
        this.context = context;
        this.proposer = proposer;
        this.execution = execution;
        this.task = task;
        Key startAfter = request.size() > 1 ? Key.ofOwned(request.bytesAt(1)) : Key.beforeHash(0);
        var rows = new WantedRows(startAfter, PAGE_ROWS, Key.ALL_DATABASES);
        task.survey = new Survey(context, PaxosMessage.Terms.NONE, rows, List.of(context.self));
    }

    @Override
    public void proceed() {
        Survey survey = task.survey;
        if (survey != null && survey.hasMajority() && survey.hasReplied(context.self)) {
            task.survey = null;
            for (Map.Entry<Key, Survey.Copies> register : survey.registers().entrySet()) {
                if (pendingReads == PROPOSER_READS_MAX) {
                    break;
                }
                addOrRead(register.getKey(), register.getValue().agreedBy(context.replicas()));
            }
        }
        if (!task.isDone() && task.survey == null && pendingReads == 0) {
            task.complete(page());
        }
    }

    private void addOrRead(Key key, @Nullable Proposal agreed) {
        if (agreed != null && agreed.isComplete()) {
            chosenValues.put(key, agreed);
            return;
        }
        pendingReads++;
        proposer.read(key, chosen -> {
            pendingReads--;
            if (chosen == null) {
                task.decline();
            } else {
                chosenValues.put(key, chosen);
            }
        });
    }

    /// Returns the page, or the error with which a key could not be dumped.
    private Reply page() {
        List<Reply> registers = new ArrayList<>();
        Reply lastKey = Replies.NULL;
        long bytes = 0;
        while (!chosenValues.isEmpty() && bytes < Rows.PAGE_BYTES) {
            Map.Entry<Key, Proposal> chosen = chosenValues.pollFirstEntry();
            lastKey = Reply.bulk(chosen.getKey().bytes());
            if (execution.belongsToGroup(chosen.getKey())) {
                Reply dump = dump(new Register(chosen.getKey(), chosen.getValue()));
                if (dump instanceof Reply.Failure) {
                    return dump;
                }
                registers.add(dump);
                bytes += Replies.estimateBytes(dump);
            }
        }
        return Reply.array(lastKey, new Reply.Array(registers));
    }

    private Reply dump(Register register) {
        List<Reply> fields = new ArrayList<>(List.of(Reply.bulk(register.key().bytes())));
        for (String command : List.of("PEXPIRETIME", KeyCommands.EXACT_DUMP)) {
            Reply reply = execution.inspect(command, register);
            if (reply instanceof Reply.Failure) {
                return reply;
            }
            fields.add(reply);
        }
        fields.add(Reply.bulk(StoredReply.encode(register.onceReplies())));
        return new Reply.Array(fields);
    }
}
