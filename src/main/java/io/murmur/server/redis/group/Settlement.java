package io.murmur.server.redis.group;

import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupOperation;
import io.murmur.consensus.group.GroupRequest;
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

/// Makes the reply to a [Sequenced] operation final. A group stores most replies when it executes the commands. It
/// stores nothing if they are aborted, or if a watched key has changed, and a delayed copy of the operation could then
/// succeed. So this class has the group store such a reply before the client gets it. If a copy has succeeded first,
/// the client gets the reply of that copy.
///
/// @param group keeps the reply
/// @param sent the operation, as the group or its coordinator gets it
record Settlement(GroupSender sender, Call call, GroupId group, GroupRequest sent) {

    /// For operations that cannot be in a `paxos` namespace.
    static final byte[] NO_KEY = {};

    /// The codes of [Aborted], except for `TRYAGAIN`.
    private static final List<String> ABORTED = List.of("TOOLARGE", "CROSSSLOT", "NOTSUPPORTED", "NOSCRIPT");

    /// Returns the receiver for the reply to the operation, which need not be a sequenced one.
    ///
    /// @param key see [Sequenced#settling]
    /// @param then gets the final reply, or an error that asks for a retry
    Consumer<Reply> before(Supplier<byte[]> key, Consumer<Reply> then) {
        Request first = sent.commands().getFirst();
        if (!first.is(0, Sequenced.RUN)) {
            return then;
        }
        return reply -> {
            if (isAborted(reply) || (Sequenced.opens(first) && reply.equals(Replies.NO_LISTING))) {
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
