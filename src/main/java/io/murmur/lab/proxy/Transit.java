package io.murmur.lab.proxy;

import io.murmur.transport.wire.message.MessageKind;
import java.util.List;

/// A frame that the proxy has forwarded. Nodes are identified by their index, counted from 0.
///
/// @param bytes the size of the frame on the wire, without TCP and IP headers
/// @param kinds the kinds of the messages in the frame
/// @param queuedNanos how long the link needs to send this frame and those before it; 0 without a limit
public record Transit(int from, int to, int bytes, List<MessageKind> kinds, long queuedNanos) {

    public Transit {
        kinds = List.copyOf(kinds);
    }
}
