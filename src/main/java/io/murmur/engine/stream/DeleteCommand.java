package io.murmur.engine.stream;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Parses and executes one `XDELEX key` or `XACKDEL key group`. Both continue with `[KEEPREF | DELREF | ACKED] IDS
/// count id...`, and reply with one number for each id.
final class DeleteCommand {
    private static final Reply NOT_FOUND = Reply.number(-1);
    private static final Reply DELETED = Reply.number(1);
    private static final Reply STILL_REFERENCED = Reply.number(2);

    private final Invocation call;
    private final StoredStream stream;

    private References.@Nullable Rule rule;
    private int firstIdIndex;
    private int idCount;

    private DeleteCommand(Invocation call, int optionsIndex) {
        this.call = call;
        // As in Redis, a key of another type is reported before an invalid option.
        this.stream = StoredStream.open(call, 1);
        for (int index = optionsIndex; index < call.request().size(); ) {
            index += parseOption(index);
        }
        if (idCount == 0) {
            throw new CommandError("IDS option is required");
        }
    }

    /// Parses one option, and returns the number of arguments that it consumed.
    private int parseOption(int index) {
        Request request = call.request();
        References.Rule option = References.Rule.parseOption(request, index);
        if (option != null && rule == null) {
            rule = option;
            return 1;
        } else if (!call.hasOption(index, "IDS", 1)) {
            throw Invocation.syntaxError();
        }
        long count = call.parseAtLeast(1, index + 1, "Number of IDs must be a positive integer");
        firstIdIndex = index + 2;
        if (count > request.size() - firstIdIndex) {
            throw new CommandError("The `numids` parameter must match the number of arguments");
        }
        idCount = (int) count;
        return 2 + idCount;
    }

    /// Executes `XDELEX`.
    static Reply delete(Invocation call) {
        DeleteCommand command = new DeleteCommand(call, 2);
        return command.stream.exists() ? command.run(null) : command.nothingFound();
    }

    /// Executes `XACKDEL`, which deletes only entries that are pending in its group.
    static Reply acknowledgeAndDelete(Invocation call) {
        DeleteCommand command = new DeleteCommand(call, 3);
        ConsumerGroup group = ConsumerGroup.find(command.stream, call.request().bytesAt(2));
        return group == null ? command.nothingFound() : command.run(group);
    }

    private Reply nothingFound() {
        return new Reply.Array(Collections.nCopies(idCount, NOT_FOUND));
    }

    /// @param group the group of `XACKDEL`, or null for `XDELEX`
    private Reply run(@Nullable ConsumerGroup group) {
        List<EntryId> ids = IntStream.range(firstIdIndex, firstIdIndex + idCount)
                .mapToObj(index -> EntryId.parseArgument(call.request(), index))
                .toList();
        References references = new References(stream, Objects.requireNonNullElse(rule, References.Rule.KEEPREF));
        List<Reply> replies = new ArrayList<>(ids.size());
        boolean hasDeleted = false;
        for (EntryId id : ids) {
            if (group != null && !group.acknowledge(id)) {
                replies.add(NOT_FOUND);
            } else if (references.release(id)) {
                boolean existed = stream.delete(id);
                hasDeleted |= existed;
                // For XACKDEL it is enough that the entry was pending.
                replies.add(existed || group != null ? DELETED : NOT_FOUND);
            } else {
                replies.add(STILL_REFERENCED);
            }
        }
        if (hasDeleted) {
            stream.saveConsumed("xdel");
        } else if (group != null) {
            // Saving one group saves the whole stream. Other groups have changed only if this one has.
            group.save();
        } else {
            references.saveGroups();
        }
        return new Reply.Array(replies);
    }
}
