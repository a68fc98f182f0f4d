package io.murmur.engine.stream;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// Implements the subcommands of `XGROUP`, which manage consumer groups and their consumers.
final class GroupCommands {
    private static final int ID_AT = 4;
    private static final int OPTIONS_AT = 5;

    private GroupCommands() {}

    static Reply run(Invocation call) {
        if (call.hasOption(1, "CREATE", 3)) {
            return create(call);
        } else if (call.hasOption(1, "SETID", 3)) {
            return setId(call);
        } else if (call.hasOption(1, "DESTROY", 2)) {
            return destroy(call);
        } else if (call.hasOption(1, "CREATECONSUMER", 3)) {
            return createConsumer(call);
        } else if (call.hasOption(1, "DELCONSUMER", 3)) {
            return deleteConsumer(call);
        }
        throw call.subcommandError();
    }

    private record Options(boolean makesStream, long entriesRead) {
        static Options of(Invocation call, boolean mayMakeStream) {
            boolean makesStream = false;
            long read = ReadCount.UNKNOWN;
            for (int at = OPTIONS_AT; at < call.request().size(); at++) {
                if (mayMakeStream && call.hasOption(at, "MKSTREAM", 0)) {
                    makesStream = true;
                } else if (call.hasOption(at, "ENTRIESREAD", 1)) {
                    read = call.request().number(++at);
                } else {
                    throw call.subcommandError();
                }
                if (read < ReadCount.UNKNOWN) {
                    throw new CommandError("value for ENTRIESREAD must be positive or -1");
                }
            }
            return new Options(makesStream, read);
        }
    }

    private static StoredStream existing(Invocation call) {
        StoredStream stream = StoredStream.at(call, 2);
        if (!stream.exists()) {
            throw new CommandError("The XGROUP subcommand requires the key to exist. Note that for CREATE you may"
                    + " want to use the MKSTREAM option to create an empty stream automatically.");
        }
        return stream;
    }

    private static Reply create(Invocation call) {
        Request request = call.request();
        Options options = Options.of(call, true);
        StoredStream stream = options.makesStream() ? StoredStream.at(call, 2) : existing(call);
        // The options take at most three arguments: MKSTREAM and ENTRIESREAD with its value.
        if (request.size() > OPTIONS_AT + 3) {
            throw call.subcommandError();
        }
        EntryId id = request.is(ID_AT, "$") ? stream.lastId : EntryId.at(request, ID_AT);
        ConsumerGroup.create(stream, request.at(3), id, options.entriesRead());
        stream.save("xgroup-create");
        return Replies.OK;
    }

    private static Reply setId(Invocation call) {
        Request request = call.request();
        Options options = Options.of(call, false);
        ConsumerGroup group = ConsumerGroup.ofSubcommand(existing(call), request);
        if (request.size() > OPTIONS_AT + 2) {
            throw call.subcommandError();
        }
        EntryId id =
                request.is(ID_AT, "$") ? group.stream.lastId : EntryId.parseBound(EntryId.textAt(request, ID_AT), 0);
        group.moveTo(id, options.entriesRead());
        group.stream.save("xgroup-setid");
        return Replies.OK;
    }

    private static Reply destroy(Invocation call) {
        ConsumerGroup group = ConsumerGroup.find(existing(call), call.request().at(3));
        if (group == null) {
            return Replies.ZERO;
        }
        group.destroy();
        group.stream.save("xgroup-destroy");
        return Reply.number(1);
    }

    private static Reply createConsumer(Invocation call) {
        ConsumerGroup group = ConsumerGroup.ofSubcommand(existing(call), call.request());
        if (group.reader(call.request().at(4)) != null) {
            return Replies.ZERO;
        }
        group.touch(call.request().at(4), call.keys().wallMillis());
        group.save();
        return Reply.number(1);
    }

    private static Reply deleteConsumer(Invocation call) {
        ConsumerGroup group = ConsumerGroup.ofSubcommand(existing(call), call.request());
        ConsumerGroup.Reader reader = group.reader(call.request().at(4));
        if (reader == null) {
            return Replies.ZERO;
        }
        long pending = group.remove(reader);
        group.stream.save("xgroup-delconsumer");
        return Reply.number(pending);
    }
}
