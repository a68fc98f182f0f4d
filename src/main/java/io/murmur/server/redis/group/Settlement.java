package io.murmur.server.redis.group;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.Sequenced;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Makes sure that all attempts of a [Sequenced] operation (`KV.ONCE` with a sequence number) get the same reply.
///
/// A group normally stores the reply when it executes the commands. But it stores nothing if the commands are aborted
/// or a watched key has changed. A delayed duplicate of the operation could then still succeed after the client has
/// seen a failure. To prevent that, this class asks the group to store such a reply before the client gets it. If a
/// duplicate has succeeded first, the client gets the reply of that duplicate instead.
///
/// @param group the group that stores the reply
/// @param request the request that was sent to the group or to the transaction coordinator
record Settlement(GroupSender sender, Call call, GroupId group, GroupRequest request) {

    /// The key argument for operations that cannot be in a `paxos` namespace. Only Paxos needs the key.
    static final byte[] NO_KEY = {};

    /// The error codes of [Aborted], except for `TRYAGAIN` and `DISKFULL`, after which clients retry.
    private static final List<String> ABORT_CODES = List.of("TOOLARGE", "CROSSSLOT", "NOTSUPPORTED", "NOSCRIPT", "OOM");

    /// Wraps `onReply` so that the reply is stored first if necessary. Returns `onReply` itself if the request is not a
    /// sequenced operation.
    ///
    /// @param key supplies the key that selects the Paxos register, see [Sequenced#settleCommand]
    /// @param onReply receives the final reply, or an error that tells the client to retry
    Consumer<Reply> wrap(Supplier<byte[]> key, Consumer<Reply> onReply) {
        Request firstCommand = request.commands().getFirst();
        if (!firstCommand.is(0, Sequenced.RUN)) {
            return onReply;
        }
        return reply -> {
            // A null array is the reply to a transaction whose watched key has changed.
            if (isAborted(reply) || (Sequenced.isOpeningCommand(firstCommand) && reply.equals(Replies.NULL_ARRAY))) {
                Request storeReplyCommand =
                        Objects.requireNonNull(Sequenced.in(firstCommand)).settleCommand(key.get(), reply);
                sender.send(
                        call,
                        group,
                        false,
                        request.withOperation(new GroupOperation.Command(storeReplyCommand)),
                        onReply);
            } else {
                onReply.accept(reply);
            }
        };
    }

    private static boolean isAborted(Reply reply) {
        return reply instanceof Reply.Failure failure
                && (ABORT_CODES.contains(failure.code()) || CommandDefect.isDefectReply(failure));
    }
}
