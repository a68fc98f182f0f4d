package io.murmur.lab.proxy;

import io.murmur.wire.message.MessageKind;
import java.util.List;

/// A frame that the proxy has passed on. Nodes are counted from 0.
///
/// @param bytes its size on the wire, without the headers of TCP and IP
/// @param kinds of its messages
public record Transit(int from, int to, int bytes, List<MessageKind> kinds) {

    public Transit {
        kinds = List.copyOf(kinds);
    }
}
