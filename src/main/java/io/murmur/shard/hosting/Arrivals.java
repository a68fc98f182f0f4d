package io.murmur.shard.hosting;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.state.Caller;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The queue of messages that the shard has received but not yet handled. Used only on the shard's thread.
///
/// Messages are normally handled in the order of their arrival. When a batch has no time left for commands, the queue
/// defers the commands and lets all other messages overtake them. This keeps acknowledgements and replies from
/// waiting behind a long pipeline.
///
/// Deferred commands wait in one *pipeline* for each connection, in which they keep their order. A command does not
/// name its connection, but it names its predecessor on that connection. A pipeline that has had a long turn is *slow*,
/// and continues only when [Turns] allows it.
public final class Arrivals {
    /// A message with its sender and the group that it is addressed to.
    ///
    /// @param bytes an estimate of the bytes that handling the message adds to the log
    /// @param nanos the time at which the message reached this node
    public record AddressedMessage(NodeId from, GroupId group, Message message, long bytes, long nanos) {
        public boolean isCommand() {
            return message instanceof GroupMessage.Submit;
        }

        /// Returns whether this is the command after `previous` on the same connection.
        boolean follows(AddressedMessage previous) {
            return message instanceof GroupMessage.Submit submit
                    && previous.message instanceof GroupMessage.Submit earlier
                    && submit.after() == earlier.attemptId().number()
                    && from.equals(previous.from)
                    && group.number() == previous.group.number();
        }
    }

    private record CommandId(GroupId group, Caller caller, long number) {
        static CommandId of(AddressedMessage command) {
            GroupMessage.AttemptId id = ((GroupMessage.Submit) command.message()).attemptId();
            return new CommandId(command.group(), id.caller(), id.number());
        }
    }

    /// The waiting commands of one connection.
    private static final class Pipeline {
        private final ArrayDeque<AddressedMessage> commands = new ArrayDeque<>(2);
        private CommandId last;
        private boolean isSlow;

        private Pipeline(CommandId last) {
            this.last = last;
        }
    }

    private final ArrayDeque<AddressedMessage> arrived = new ArrayDeque<>();

    /// The total size of the messages in `arrived`.
    private long arrivedBytes;

    // The pipelines in the order of their next turns. None of them is empty.
    private final ArrayDeque<Pipeline> deferred = new ArrayDeque<>();
    private final ArrayDeque<Pipeline> slow = new ArrayDeque<>();

    private final Map<CommandId, Pipeline> byLastCommand = new HashMap<>();

    /// The pipeline whose turn it is, or null. It is not empty, and is in neither queue.
    private @Nullable Pipeline current;

    /// The pipeline of the last long turn if none of its commands was waiting, or null. The successors may still be in
    /// `arrived` or in a socket.
    private @Nullable Pipeline expected;

    public void add(AddressedMessage message) {
        arrived.add(message);
        arrivedBytes += message.bytes();
    }

    /// Adds the messages of a frame from another node. If more than `bytesMax` are waiting, drops them instead, as
    /// if the network had lost them. A Paxos proposer waits only for a majority, so nothing else bounds the backlog
    /// of an acceptor with a slow disk.
    public void addFrame(List<AddressedMessage> messages, long bytesMax) {
        if (arrivedBytes <= bytesMax) {
            messages.forEach(this::add);
        } else {
            // Deferred commands get no turn while other messages wait, so they would pile up too.
            dropDeferred();
        }
    }

    /// Returns whether any message waits, other than the commands of slow pipelines.
    boolean hasMessages() {
        return !arrived.isEmpty() || !deferred.isEmpty() || current != null;
    }

    boolean hasSlowPipelines() {
        return !slow.isEmpty();
    }

    /// Ends the turn that the last batch has left unfinished.
    ///
    /// @param servesSlow whether the new batch begins with the turn of a slow pipeline
    void beginBatch(boolean servesSlow) {
        if (current != null) {
            queueOf(current).add(current);
        }
        current = servesSlow ? slow.poll() : null;
        if (servesSlow) {
            forgetExpected();
        }
    }

    /// Removes and returns the next message, or returns null if no message can be handled now.
    ///
    /// @param acceptsCommands false if the batch has no time left for commands, which are then deferred
    public @Nullable AddressedMessage poll(boolean acceptsCommands) {
        if (acceptsCommands && current != null) {
            return takeFrom(current);
        }
        for (AddressedMessage message = arrived.poll(); message != null; message = arrived.poll()) {
            arrivedBytes -= message.bytes();
            if (!(message.message() instanceof GroupMessage.Submit submit)) {
                return message;
            }
            Pipeline pipeline = byLastCommand.isEmpty() || submit.after() == 0
                    ? null
                    : byLastCommand.remove(
                            new CommandId(message.group(), submit.attemptId().caller(), submit.after()));
            // While other pipelines are deferred, a new one must queue too, so that it cannot starve them.
            if (pipeline == null && acceptsCommands && deferred.isEmpty()) {
                return message;
            }
            defer(message, pipeline);
        }
        return acceptsCommands && !deferred.isEmpty() ? takeFrom(deferred.remove()) : null;
    }

    private void defer(AddressedMessage command, @Nullable Pipeline ofPredecessor) {
        CommandId id = CommandId.of(command);
        Pipeline pipeline = ofPredecessor == null ? new Pipeline(id) : ofPredecessor;
        if (pipeline.commands.isEmpty()) {
            queueOf(pipeline).add(pipeline);
            expected = pipeline.equals(expected) ? null : expected;
        }
        pipeline.commands.add(command);
        pipeline.last = id;
        byLastCommand.put(id, pipeline);
    }

    private ArrayDeque<Pipeline> queueOf(Pipeline pipeline) {
        return pipeline.isSlow ? slow : deferred;
    }

    private AddressedMessage takeFrom(Pipeline pipeline) {
        AddressedMessage command = pipeline.commands.remove();
        current = pipeline;
        if (pipeline.commands.isEmpty()) {
            current = null;
            byLastCommand.remove(pipeline.last, pipeline);
        }
        return command;
    }

    /// Makes the successors of `command` slow. It must be the last message that [#poll] has returned.
    void markSlow(AddressedMessage command) {
        Pipeline pipeline = current;
        current = null;
        if (pipeline == null) {
            forgetExpected();
            pipeline = new Pipeline(CommandId.of(command));
            byLastCommand.put(pipeline.last, pipeline);
            expected = pipeline;
        } else {
            slow.add(pipeline);
        }
        pipeline.isSlow = true;
    }

    private void forgetExpected() {
        if (expected != null) {
            byLastCommand.remove(expected.last, expected);
            expected = null;
        }
    }

    /// Drops all deferred commands, as if the network had lost them.
    public void dropDeferred() {
        deferred.clear();
        slow.clear();
        byLastCommand.clear();
        current = null;
        expected = null;
    }
}
