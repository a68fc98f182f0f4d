package io.murmur.engine.stream;

import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Registers the stream commands, and implements those that add, remove and look up entries.
public final class StreamCommands {
    private StreamCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("XADD", StreamCommands::add);
        commands.put("XTRIM", StreamCommands::trim);
        commands.put("XDEL", StreamCommands::delete);
        commands.put(
                "XLEN", call -> Reply.number(StoredStream.at(call, 1).entries.size()));
        commands.put("XRANGE", call -> range(call, false));
        commands.put("XREVRANGE", call -> range(call, true));
        commands.put("XSETID", StreamCommands::setId);
        commands.put("XREAD", call -> new StreamRead(call, false).run());
        commands.put("XREADGROUP", call -> new StreamRead(call, true).run());
        commands.put("XGROUP", GroupCommands::run);
        commands.put("XACK", PendingCommands::acknowledge);
        commands.put("XPENDING", PendingCommands::show);
        commands.put("XCLAIM", call -> new ClaimCommand(call).claimNamed());
        commands.put("XAUTOCLAIM", call -> new ClaimCommand(call).claimIdle());
        commands.put("XINFO", StreamDescription::run);
    }

    /// Executes `XADD key [NOMKSTREAM] [trimming] id field value...`.
    private static Reply add(Invocation call) {
        Request request = call.request();
        Trimming trimming = new Trimming();
        boolean creates = true;
        int at = 2;
        // Skip the options. The first argument that is not an option is the id.
        for (int taken = 1; taken > 0 && at < request.size(); at += taken) {
            creates &= !request.is(at, "NOMKSTREAM");
            taken = request.is(at, "NOMKSTREAM") ? 1 : trimming.parseOption(request, at);
        }
        String text = at < request.size() ? EntryId.textAt(request, at) : "*";
        // The id `*` is generated entirely. In `millis-*`, only the sequence number is generated.
        boolean choosesSequence = text.endsWith("-*");
        EntryId given = text.equals("*") ? null : EntryId.parse(choosesSequence ? text.replace("-*", "-0") : text, 0);
        trimming.check(false);
        int words = request.size() - at - 1;
        if (words < 2 || words % 2 != 0) {
            throw call.arityError();
        } else if (!choosesSequence && EntryId.MIN.equals(given)) {
            throw new CommandError("The ID specified in XADD must be greater than 0-0");
        }
        StoredStream stream = StoredStream.at(call, 1);
        if (!creates && !stream.exists()) {
            return Replies.NULL;
        }
        stream.lastId =
                nextId(stream.lastId, given, choosesSequence, call.keys().wallMillis());
        stream.entriesAdded++;
        stream.put(
                stream.lastId,
                IntStream.range(at + 1, request.size()).mapToObj(request::at).toList());
        if (trimming.trim(stream) > 0) {
            stream.save("xadd", "xtrim");
        } else {
            stream.save("xadd");
        }
        return stream.lastId.toReply();
    }

    private static EntryId nextId(EntryId last, @Nullable EntryId given, boolean choosesSequence, long nowMillis) {
        if (last.equals(EntryId.MAX)) {
            throw new CommandError("The stream has exhausted the last possible ID, unable to add more items");
        } else if (given == null) {
            EntryId now = new EntryId(nowMillis, 0);
            // If the clock is behind the last id, continue from that id, so that ids always grow.
            return last.isBefore(now) ? now : last.next();
        }
        EntryId id = choosesSequence && given.millis() == last.millis()
                ? new EntryId(last.millis(), last.sequence() + 1)
                : given;
        if (!last.isBefore(id)) {
            throw new CommandError("The ID specified in XADD is equal or smaller than the target stream top item");
        }
        return id;
    }

    private static Reply trim(Invocation call) {
        Trimming trimming = new Trimming();
        for (int at = 2; at < call.request().size(); ) {
            int taken = trimming.parseOption(call.request(), at);
            if (taken == 0) {
                throw Invocation.syntaxError();
            }
            at += taken;
        }
        trimming.check(true);
        StoredStream stream = StoredStream.at(call, 1);
        long count = trimming.trim(stream);
        if (count > 0) {
            stream.save("xtrim");
        }
        return Reply.number(count);
    }

    private static Reply delete(Invocation call) {
        StoredStream stream = StoredStream.at(call, 1);
        if (!stream.exists()) {
            return Replies.ZERO;
        }
        int count = 0;
        for (EntryId id : EntryId.allFrom(call.request(), 2)) {
            if (stream.entries.remove(id.bytes())) {
                stream.deletedIdMax = stream.deletedIdMax.isBefore(id) ? id : stream.deletedIdMax;
                count++;
            }
        }
        if (count > 0) {
            stream.save("xdel");
        }
        return Reply.number(count);
    }

    private static Reply range(Invocation call, boolean isBackward) {
        Request request = call.request();
        EntryId first = EntryId.startAt(request, isBackward ? 3 : 2);
        EntryId last = EntryId.endAt(request, isBackward ? 2 : 3);
        long count = Long.MAX_VALUE;
        for (int at = 4; at < request.size(); at += 2) {
            if (at + 1 == request.size() || !request.is(at, "COUNT")) {
                throw Invocation.syntaxError();
            }
            count = request.number(at + 1);
        }
        StoredStream stream = StoredStream.at(call, 1);
        if (count <= 0) {
            return stream.exists() ? Replies.NULL_ARRAY : Replies.EMPTY;
        }
        Ranks ranks = stream.entries.between(first, last);
        return stream.toReply(isBackward ? stream.entries.last(count, ranks) : stream.entries.first(count, ranks));
    }

    /// Executes `XSETID key id [ENTRIESADDED count] [MAXDELETEDID id]`.
    private static Reply setId(Invocation call) {
        Request request = call.request();
        EntryId id = EntryId.at(request, 2);
        EntryId deleted = EntryId.MIN;
        long added = -1;
        for (int at = 3; at < request.size(); at += 2) {
            if (at + 1 < request.size() && request.is(at, "ENTRIESADDED")) {
                added = request.number(at + 1);
                if (added < 0) {
                    throw new CommandError("entries_added must be positive");
                }
            } else if (at + 1 < request.size() && request.is(at, "MAXDELETEDID")) {
                deleted = EntryId.at(request, at + 1);
                requireNotBefore(id, deleted, "the provided max_deleted_entry_id");
            } else {
                throw Invocation.syntaxError();
            }
        }
        StoredStream stream = StoredStream.existingAt(call, 1);

        requireNotBefore(id, stream.deletedIdMax, "current max_deleted_entry_id");
        requireNotBefore(id, stream.entries.idAtEnd(false), "the target stream top item");
        if (added >= 0 && added < stream.entries.size()) {
            throw new CommandError("The entries_added specified in XSETID is smaller than the target stream length");
        }
        stream.lastId = id;
        stream.entriesAdded = added < 0 ? stream.entriesAdded : added;
        stream.deletedIdMax = deleted.equals(EntryId.MIN) ? stream.deletedIdMax : deleted;
        stream.save("xsetid");
        return Replies.OK;
    }

    private static void requireNotBefore(EntryId id, EntryId bound, String boundName) {
        if (id.isBefore(bound)) {
            throw new CommandError("The ID specified in XSETID is smaller than " + boundName);
        }
    }
}
