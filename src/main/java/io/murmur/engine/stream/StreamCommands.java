package io.murmur.engine.stream;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Registers the stream commands, and implements those that add, remove and look up entries.
public final class StreamCommands {
    private StreamCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("XADD", StreamCommands::add);
        commands.put("XTRIM", StreamCommands::trim);
        commands.put("XDEL", StreamCommands::delete);
        commands.put("XDELEX", DeleteCommand::delete);
        commands.put("XACKDEL", DeleteCommand::acknowledgeAndDelete);
        commands.put(
                "XLEN", call -> Reply.number(StoredStream.open(call, 1).entries.size()));
        commands.put("XRANGE", call -> range(call, false));
        commands.put("XREVRANGE", call -> range(call, true));
        commands.put("XSETID", StreamCommands::setId);
        commands.put("XREAD", call -> new StreamRead(call, false).run());
        commands.put("XREADGROUP", call -> new StreamRead(call, true).run());
        commands.put("XGROUP", GroupCommands::run);
        commands.put("XACK", PendingCommands::acknowledge);
        commands.put("XPENDING", PendingCommands::listPending);
        commands.put("XCLAIM", call -> new ClaimCommand(call).claimByIds());
        commands.put("XAUTOCLAIM", call -> new ClaimCommand(call).claimIdle());
        commands.put("XINFO", StreamDescription::run);
    }

    /// Returns whether an `XADD` or `XTRIM` has the option `KEEPREF`, `DELREF` or `ACKED`.
    public static boolean hasReferenceRule(Request request) {
        Trimming trimming = new Trimming();
        try {
            int index = 2;
            for (int consumedCount = 1; consumedCount > 0 && index < request.size(); index += consumedCount) {
                consumedCount = request.is(index, "NOMKSTREAM") ? 1 : trimming.parseOption(request, index);
            }
        } catch (CommandError _) {
            // The command reports this error when it executes.
        }
        return trimming.hasRule();
    }

    /// Executes `XADD key [NOMKSTREAM] [trimming] id field value...`.
    private static Reply add(Invocation call) {
        Request request = call.request();
        Trimming trimming = new Trimming();
        boolean createsIfMissing = true;
        int index = 2;
        // Skip the options. The first argument that is not an option is the id.
        for (int consumedCount = 1; consumedCount > 0 && index < request.size(); index += consumedCount) {
            createsIfMissing &= !request.is(index, "NOMKSTREAM");
            consumedCount = request.is(index, "NOMKSTREAM") ? 1 : trimming.parseOption(request, index);
        }
        String idText = index < request.size() ? EntryId.argumentText(request, index) : "*";
        // The id `*` is generated entirely. In `millis-*`, only the sequence number is generated.
        boolean isAutoSequence = idText.endsWith("-*");
        EntryId requestedId =
                idText.equals("*") ? null : EntryId.parse(isAutoSequence ? idText.replace("-*", "-0") : idText, 0);
        trimming.validate(false);
        int fieldArgumentCount = request.size() - index - 1;
        if (fieldArgumentCount < 2 || fieldArgumentCount % 2 != 0) {
            throw call.arityError();
        } else if (!isAutoSequence && EntryId.MIN.equals(requestedId)) {
            throw new CommandError("The ID specified in XADD must be greater than 0-0");
        }
        StoredStream stream = StoredStream.open(call, 1);
        if (!createsIfMissing && !stream.exists()) {
            return Replies.NULL;
        }
        stream.lastId = nextId(
                stream.lastId, requestedId, isAutoSequence, call.workspace().wallMillis());
        stream.entriesAdded++;
        List<byte[]> fields = IntStream.range(index + 1, request.size())
                .mapToObj(request::bytesAt)
                .toList();
        stream.put(stream.lastId, fields);
        stream.report(
                "XADD",
                () -> Stream.<Object>concat(Stream.of(stream.lastId.text()), fields.stream())
                        .toList());
        if (trimming.trim(stream) > 0) {
            stream.save("xadd", "xtrim");
        } else {
            stream.save("xadd");
        }
        return stream.lastId.toReply();
    }

    private static EntryId nextId(EntryId last, @Nullable EntryId requestedId, boolean isAutoSequence, long nowMillis) {
        if (last.equals(EntryId.MAX)) {
            throw new CommandError("The stream has exhausted the last possible ID, unable to add more items");
        } else if (requestedId == null) {
            EntryId now = new EntryId(nowMillis, 0);
            // If the clock is behind the last id, continue from that id, so that ids always grow.
            return last.isBefore(now) ? now : last.next();
        }
        EntryId id = isAutoSequence && requestedId.millis() == last.millis()
                ? new EntryId(last.millis(), last.sequence() + 1)
                : requestedId;
        if (!last.isBefore(id)) {
            throw new CommandError("The ID specified in XADD is equal or smaller than the target stream top item");
        }
        return id;
    }

    private static Reply trim(Invocation call) {
        Trimming trimming = new Trimming();
        for (int index = 2; index < call.request().size(); ) {
            int consumedCount = trimming.parseOption(call.request(), index);
            if (consumedCount == 0) {
                throw Invocation.syntaxError();
            }
            index += consumedCount;
        }
        trimming.validate(true);
        StoredStream stream = StoredStream.open(call, 1);
        long count = trimming.trim(stream);
        if (count > 0) {
            stream.save("xtrim");
        } else if (stream.trimProgress.hasAdvanced()) {
            stream.save();
        }
        return Reply.number(count);
    }

    private static Reply delete(Invocation call) {
        StoredStream stream = StoredStream.open(call, 1);
        if (!stream.exists()) {
            return Replies.ZERO;
        }
        int count = 0;
        for (EntryId id : EntryId.parseAll(call.request(), 2)) {
            count += stream.delete(id) ? 1 : 0;
        }
        if (count > 0) {
            stream.saveConsumed("xdel");
        }
        return Reply.number(count);
    }

    private static Reply range(Invocation call, boolean isBackward) {
        Request request = call.request();
        EntryId first = EntryId.parseRangeStart(request, isBackward ? 3 : 2);
        EntryId last = EntryId.parseRangeEnd(request, isBackward ? 2 : 3);
        long count = Long.MAX_VALUE;
        for (int index = 4; index < request.size(); index += 2) {
            if (index + 1 == request.size() || !request.is(index, "COUNT")) {
                throw Invocation.syntaxError();
            }
            count = request.number(index + 1);
        }
        StoredStream stream = StoredStream.open(call, 1);
        if (count <= 0) {
            return stream.exists() ? Replies.NULL_ARRAY : Replies.EMPTY_ARRAY;
        }
        FeedReaders.checkRangeStart(stream, first);
        PageBudget budget = PageBudget.forRange(stream);
        List<Element> found = budget.take(count, stream.entries.between(first, last), isBackward);
        // A reader that follows a feed continues after the last id. One that names an end would take a part of the
        // range for the whole.
        if (budget.isFull() && !(isBackward ? first.equals(EntryId.MIN) : last.equals(EntryId.MAX))) {
            throw new Aborted(
                    "TOOLARGE",
                    "this range of the change feed is too large for one reply; nothing was done. Read it in pages,"
                            + " beginning with COUNT " + found.size() + " or less");
        }
        return stream.toReply(found);
    }

    /// Executes `XSETID key id [ENTRIESADDED count] [MAXDELETEDID id]`.
    private static Reply setId(Invocation call) {
        Request request = call.request();
        EntryId id = EntryId.parseArgument(request, 2);
        EntryId maxDeletedId = EntryId.MIN;
        long entriesAdded = -1;
        for (int index = 3; index < request.size(); index += 2) {
            if (index + 1 < request.size() && request.is(index, "ENTRIESADDED")) {
                entriesAdded = request.number(index + 1);
                if (entriesAdded < 0) {
                    throw new CommandError("entries_added must be positive");
                }
            } else if (index + 1 < request.size() && request.is(index, "MAXDELETEDID")) {
                maxDeletedId = EntryId.parseArgument(request, index + 1);
                requireNotBefore(id, maxDeletedId, "the provided max_deleted_entry_id");
            } else {
                throw Invocation.syntaxError();
            }
        }
        StoredStream stream = StoredStream.openExisting(call, 1);

        requireNotBefore(id, stream.deletedIdMax, "current max_deleted_entry_id");
        requireNotBefore(id, stream.entries.idAtEnd(false), "the target stream top item");
        if (entriesAdded >= 0 && entriesAdded < stream.entries.size()) {
            throw new CommandError("The entries_added specified in XSETID is smaller than the target stream length");
        }
        stream.lastId = id;
        stream.entriesAdded = entriesAdded < 0 ? stream.entriesAdded : entriesAdded;
        stream.deletedIdMax = maxDeletedId.equals(EntryId.MIN) ? stream.deletedIdMax : maxDeletedId;
        stream.save("xsetid");
        return Replies.OK;
    }

    private static void requireNotBefore(EntryId id, EntryId bound, String boundName) {
        if (id.isBefore(bound)) {
            throw new CommandError("The ID specified in XSETID is smaller than " + boundName);
        }
    }
}
