package io.murmur.consensus.paxos;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.NodeId;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import org.jspecify.annotations.Nullable;

/// A client's command while a proposer works on it. It also records where the time is spent, for latency tracing.
/// Mutable.
final class Command {

    private static final long NANOS_PER_MICRO = 1_000;

    final GroupMessage.Submit submit;
    /// Whether the command reads or writes its register.
    final Target.Use use;

    /// The result of the last execution. A command is executed again if its batch is retried.
    Execution.Outcome outcome = new Execution.Outcome(Replies.NULL, false, null);

    /// Whether the proposer has sent an accept that contains the changes of this command.
    boolean isProposed;

    /// The ballot that the caller's node held when it sent this attempt, or null if it has not said so.
    PaxosMessage.@Nullable Sample sample;

    /// Whether the proposer has offered a reply, which the client may therefore already have. See [Shortcuts].
    boolean isOffered;

    private final long arrivedNanos;
    private long ranNanos;
    private long readNanos;
    private long prepareNanos;
    private long acceptNanos;

    Command(GroupMessage.Submit submit, Target.Use use, long arrivedNanos) {
        this.submit = submit;
        this.use = use;
        this.arrivedNanos = arrivedNanos;
    }

    NodeId callerNode() {
        return submit.attemptId().caller().node();
    }

    void addRunTime(long nanos) {
        ranNanos += nanos;
    }

    /// Adds the duration of a Paxos round to the total for that kind of round.
    void addRoundTime(PaxosMessage.Ask request, long nanos) {
        switch (request) {
            case PaxosMessage.Read _ -> readNanos += nanos;
            case PaxosMessage.Prepare _ -> prepareNanos += nanos;
            case PaxosMessage.Accept _ -> acceptNanos += nanos;
        }
    }

    GroupMessage.Decided toReplyMessage(Reply reply, long nowNanos) {
        return new GroupMessage.Decided(
                submit.attemptId(),
                reply,
                microsOf(nowNanos - arrivedNanos),
                microsOf(ranNanos),
                microsOf(readNanos),
                microsOf(prepareNanos),
                microsOf(acceptNanos));
    }

    private static long microsOf(long nanos) {
        return Math.max(0, nanos) / NANOS_PER_MICRO;
    }
}
