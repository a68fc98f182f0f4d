package io.murmur.consensus.group.caller;

import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.machine.LookupTable;
import io.murmur.resp.NameTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends consecutive short writes of one connection as one transaction, and splits its reply. Used only on the shard's
/// thread.
///
/// The commands then share one number, one logged reply and the bookkeeping for retries, which costs more than a `SET`.
/// Nothing may run between them, which is one of the orders that their client has to expect. An error of one command
/// does not affect the others. But if the leader aborts the transaction, or if it times out, all get that error. So
/// only those commands are combined that no limit aborts, see [CallerStep#mayCombineWrites].
final class CombinedCommands {

    /// A longer transaction would delay the other connections, which take turns between operations.
    static final int COMMANDS_MAX = 16;

    private static final long REQUEST_BYTES_MAX = 1 << 10;

    /// The common writes whose work is bounded by their arguments, and whose replies are short.
    private static final NameTable<Boolean> SHORT_WRITES = ReadRun.tableOf(
            List.of("SET", "SETEX", "INCR", "INCRBY", "HSET", "HINCRBY", "SADD", "ZADD", "ZINCRBY", "LPUSH", "RPUSH"));

    /// The position of the first option in `SET key value ...`.
    private static final int SET_OPTIONS_INDEX = 3;

    /// The parts of each open transaction, by its id, which is that of its first part.
    private final LookupTable<Long, List<GroupRequest>> partsById = new LookupTable<>();

    /// Passes the requests of one connection to `submit` in order, and combines as many as possible.
    void combine(List<GroupRequest> pipeline, Consumer<GroupRequest> submit) {
        for (int start = 0, end; start < pipeline.size(); start = end) {
            GroupRequest first = pipeline.get(start);
            List<Request> commands = new ArrayList<>(COMMANDS_MAX);
            for (end = start; end < pipeline.size() && commands.size() < COMMANDS_MAX; end++) {
                Request command = shortWriteOf(pipeline.get(end));
                if (command == null || !pipeline.get(end).client().equals(first.client())) {
                    break;
                }
                commands.add(command);
            }
            if (commands.size() < 2) {
                end = start + 1;
                submit.accept(first);
            } else {
                partsById.put(first.id(), List.copyOf(pipeline.subList(start, end)));
                submit.accept(first.withOperation(new GroupOperation.Transaction(commands, List.of())));
            }
        }
    }

    private static @Nullable Request shortWriteOf(GroupRequest request) {
        return request.operation() instanceof GroupOperation.Command(var command)
                        && command.weight() <= REQUEST_BYTES_MAX
                        && SHORT_WRITES.get(command.bytesAt(0)) != null
                        && !mayReturnOldValue(command)
                ? command
                : null;
    }

    private static boolean mayReturnOldValue(Request command) {
        for (int index = SET_OPTIONS_INDEX; index < command.size(); index++) {
            if (command.is(index, "GET")) {
                return true;
            }
        }
        return false;
    }

    /// Delivers the reply to a request, whether it was combined or not. Each part gets the mean execution time, and
    /// that of the other parts counts as its queueing.
    void answer(long id, Reply reply, Served served, CallerStep step) {
        List<GroupRequest> parts = takeParts(id);
        if (parts == null) {
            step.answer(id, reply, served);
            return;
        }
        step.answerAll(
                parts,
                reply instanceof Reply.Array(var replies) ? replies : Collections.nCopies(parts.size(), reply),
                served.ofOneIn(parts.size()));
    }

    /// Reports that a request got no reply, whether it was combined or not.
    void giveUp(long id, boolean mayHaveRun, CallerStep step) {
        List<GroupRequest> parts = takeParts(id);
        if (parts == null) {
            step.giveUp(id, mayHaveRun);
        } else {
            parts.forEach(part -> step.giveUp(part.id(), mayHaveRun));
        }
    }

    private @Nullable List<GroupRequest> takeParts(long id) {
        return partsById.size() == 0 ? null : partsById.remove(id);
    }
}
