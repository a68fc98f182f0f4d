package io.murmur.engine.stream;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// Implements the subcommands of `XGROUP`, which manage consumer groups and their consumers.
final class GroupCommands {
    private static final int ID_INDEX = 4;
    private static final int OPTIONS_INDEX = 5;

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

    private record Options(boolean createsStream, long entriesRead) {
        static Options parse(Invocation call, boolean mayCreateStream) {
            boolean createsStream = false;
            long entriesRead = ReadCount.UNKNOWN;
            for (int index = OPTIONS_INDEX; index < call.request().size(); index++) {
                if (mayCreateStream && call.hasOption(index, "MKSTREAM", 0)) {
                    createsStream = true;
                } else if (call.hasOption(index, "ENTRIESREAD", 1)) {
                    entriesRead = call.request().number(++index);
                } else {
                    throw call.subcommandError();
                }
                if (entriesRead < ReadCount.UNKNOWN) {
                    throw new CommandError("value for ENTRIESREAD must be positive or -1");
                }
            }
            return new Options(createsStream, entriesRead);
        }
    }

    private static StoredStream openExistingStream(Invocation call) {
        StoredStream stream = StoredStream.open(call, 2);
        if (!stream.exists()) {
            throw new CommandError("The XGROUP subcommand requires the key to exist. Note that for CREATE you may"
                    + " want to use the MKSTREAM option to create an empty stream automatically.");
        }
        return stream;
    }

    private static Reply create(Invocation call) {
        Request request = call.request();
        Options options = Options.parse(call, true);
        StoredStream stream = options.createsStream() ? StoredStream.open(call, 2) : openExistingStream(call);
        // The options take at most three arguments: MKSTREAM and ENTRIESREAD with its value.
        if (request.size() > OPTIONS_INDEX + 3) {
            throw call.subcommandError();
        }
        EntryId id = request.is(ID_INDEX, "$") ? stream.lastId : EntryId.parseArgument(request, ID_INDEX);
        ConsumerGroup.create(
                stream, request.bytesAt(3), FeedReaders.checkedPosition(stream, id), options.entriesRead());
        stream.save("xgroup-create");
        return Replies.OK;
    }

    private static Reply setId(Invocation call) {
        Request request = call.request();
        Options options = Options.parse(call, false);
        ConsumerGroup group = ConsumerGroup.openForSubcommand(openExistingStream(call), request);
        if (request.size() > OPTIONS_INDEX + 2) {
            throw call.subcommandError();
        }
        EntryId id = request.is(ID_INDEX, "$")
                ? group.stream.lastId
                : EntryId.parseBound(EntryId.argumentText(request, ID_INDEX), 0);
        FeedReaders.moveGroup(group, id, options.entriesRead());
        group.stream.save("xgroup-setid");
        return Replies.OK;
    }

    private static Reply destroy(Invocation call) {
        ConsumerGroup group =
                ConsumerGroup.find(openExistingStream(call), call.request().bytesAt(3));
        if (group == null) {
            return Replies.ZERO;
        }
        group.destroy();
        group.stream.save("xgroup-destroy");
        return Reply.number(1);
    }

    private static Reply createConsumer(Invocation call) {
        ConsumerGroup group = ConsumerGroup.openForSubcommand(openExistingStream(call), call.request());
        if (group.consumer(call.request().bytesAt(4)) != null) {
            return Replies.ZERO;
        }
        group.touch(call.request().bytesAt(4), call.workspace().wallMillis());
        group.save();
        return Reply.number(1);
    }

    private static Reply deleteConsumer(Invocation call) {
        ConsumerGroup group = ConsumerGroup.openForSubcommand(openExistingStream(call), call.request());
        ConsumerGroup.Consumer consumer = group.consumer(call.request().bytesAt(4));
        if (consumer == null) {
            return Replies.ZERO;
        }
        long pendingCount = group.remove(consumer);
        group.stream.save("xgroup-delconsumer");
        return Reply.number(pendingCount);
    }
}
