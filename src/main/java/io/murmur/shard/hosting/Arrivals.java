package io.murmur.shard.hosting;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The queue of messages that the shard has received but not yet handled. Used only on the shard's thread.
///
/// Messages are normally handled in the order of their arrival. When a batch has no time left for commands, the queue
/// defers the commands and lets all other messages overtake them. This keeps acknowledgements and replies from
/// waiting behind a long pipeline.
///
/// Deferred commands from the same node for the same group keep their order. The queue serves these sources
/// round-robin.
public final class Arrivals {

    /// A message with its sender and the group that it is addressed to.
    ///
    /// @param bytes an estimate of the bytes that handling the message adds to the log
    /// @param nanos the time at which the message reached this node
    public record Addressed(NodeId from, GroupId group, Message message, long bytes, long nanos) {

        public boolean isCommand() {
            return message instanceof GroupMessage.Submit;
        }
    }

    private record Source(NodeId from, GroupId group) {}

    private final ArrayDeque<Addressed> arrived = new ArrayDeque<>();
    private final LinkedHashMap<Source, ArrayDeque<Addressed>> deferred = new LinkedHashMap<>();

    public void add(Addressed next) {
        arrived.add(next);
    }

    public boolean isEmpty() {
        return arrived.isEmpty() && deferred.isEmpty();
    }

    /// Removes and returns the next message, or returns null if no message can be handled now.
    ///
    /// @param acceptsCommands false if the batch has no time left for commands, which are then deferred
    public @Nullable Addressed poll(boolean acceptsCommands) {
        for (Addressed next = arrived.poll(); next != null; next = arrived.poll()) {
            // While any command is deferred, a new command must queue too, so that it cannot overtake.
            if (!next.isCommand() || (acceptsCommands && deferred.isEmpty())) {
                return next;
            }
            deferred.computeIfAbsent(new Source(next.from(), next.group()), _ -> new ArrayDeque<>())
                    .add(next);
        }
        if (!acceptsCommands || deferred.isEmpty()) {
            return null;
        }
        Map.Entry<Source, ArrayDeque<Addressed>> first = deferred.pollFirstEntry();
        Addressed next = first.getValue().remove();
        if (!first.getValue().isEmpty()) {
            // Adding the source again moves it to the end, which makes the order round-robin.
            deferred.put(first.getKey(), first.getValue());
        }
        return next;
    }
}
