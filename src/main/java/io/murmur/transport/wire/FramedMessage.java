package io.murmur.transport.wire;

import io.murmur.leaderless.operation.message.ShardFrame;
import io.murmur.machine.Message;
import io.murmur.transport.wire.message.MessageKind;
import java.util.List;

/// A message with its timing.
public record FramedMessage(Message message, Timing timing) {

    /// Returns whether any message is a request or a reply, unlike those that idle nodes exchange.
    public static boolean hasTraffic(List<FramedMessage> messages) {
        for (FramedMessage framed : messages) {
            if (!(framed.message() instanceof ShardFrame frame
                    ? frame.isRelayProbe()
                    : MessageKind.of(framed.message()).isBackground())) {
                return true;
            }
        }
        return false;
    }
}
