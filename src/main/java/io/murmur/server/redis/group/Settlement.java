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
/// @param sent the request that was sent to the group or to the transaction coordinator
record Settlement(GroupSender sender, Call call, GroupId group, GroupRequest sent) {

    /// The key argument for operations that cannot be in a `paxos` namespace. Only Paxos needs the key.
    static final byte[] NO_KEY = {};

    /// The error codes of [Aborted], except for `TRYAGAIN`.
    private static final List<String> ABORTED = List.of("TOOLARGE", "CROSSSLOT", "NOTSUPPORTED", "NOSCRIPT");

    /// Wraps `then` so that the reply is stored first if necessary. Returns `then` itself if the request is not a
    /// sequenced operation.
    ///
    /// @param key supplies the key that selects the Paxos register, see [Sequenced#settling]
    /// @param then receives the final reply, or an error that tells the client to retry
    Consumer<Reply> wrap(Supplier<byte[]> key, Consumer<Reply> then) {
        Request first = sent.commands().getFirst();
        if (!first.is(0, Sequenced.RUN)) {
            return then;
        }
        return reply -> {
            // A null array is the reply to a transaction whose watched key has changed.
            if (isAborted(reply) || (Sequenced.opens(first) && reply.equals(Replies.NULL_ARRAY))) {
                Request settling = Objects.requireNonNull(Sequenced.in(first)).settling(key.get(), reply);
                sender.send(call, group, false, sent.with(new GroupOperation.Command(settling)), then);
            } else {
                then.accept(reply);
            }
        };
    }

    private static boolean isAborted(Reply reply) {
        return reply instanceof Reply.Failure failure
                && (ABORTED.contains(failure.code()) || CommandDefect.caused(failure));
    }
}
