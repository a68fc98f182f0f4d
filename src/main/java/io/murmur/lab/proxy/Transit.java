package io.murmur.lab.proxy;

import io.murmur.transport.wire.message.MessageKind;
import java.util.List;

/// A frame that the proxy has forwarded. Nodes are identified by their index, counted from 0.
///
/// @param bytes the size of the frame on the wire, without TCP and IP headers
/// @param kinds the kinds of the messages in the frame
public record Transit(int from, int to, int bytes, List<MessageKind> kinds) {

    public Transit {
        kinds = List.copyOf(kinds);
    }
}
