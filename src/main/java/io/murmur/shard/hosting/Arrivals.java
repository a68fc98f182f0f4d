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
    public record AddressedMessage(NodeId from, GroupId group, Message message, long bytes, long nanos) {

        public boolean isCommand() {
            return message instanceof GroupMessage.Submit;
        }
    }

    private record Source(NodeId from, GroupId group) {}

    private final ArrayDeque<AddressedMessage> arrived = new ArrayDeque<>();
    private final LinkedHashMap<Source, ArrayDeque<AddressedMessage>> deferred = new LinkedHashMap<>();

    public void add(AddressedMessage message) {
        arrived.add(message);
    }

    public boolean isEmpty() {
        return arrived.isEmpty() && deferred.isEmpty();
    }

    /// Removes and returns the next message, or returns null if no message can be handled now.
    ///
    /// @param acceptsCommands false if the batch has no time left for commands, which are then deferred
    public @Nullable AddressedMessage poll(boolean acceptsCommands) {
        for (AddressedMessage message = arrived.poll(); message != null; message = arrived.poll()) {
            // While any command is deferred, a new command must queue too, so that it cannot overtake.
            if (!message.isCommand() || (acceptsCommands && deferred.isEmpty())) {
                return message;
            }
            deferred.computeIfAbsent(new Source(message.from(), message.group()), _ -> new ArrayDeque<>())
                    .add(message);
        }
        if (!acceptsCommands || deferred.isEmpty()) {
            return null;
        }
        Map.Entry<Source, ArrayDeque<AddressedMessage>> oldestSource = deferred.pollFirstEntry();
        AddressedMessage message = oldestSource.getValue().remove();
        if (!oldestSource.getValue().isEmpty()) {
            // Adding the source again moves it to the end, which makes the order round-robin.
            deferred.put(oldestSource.getKey(), oldestSource.getValue());
        }
        return message;
    }
}
