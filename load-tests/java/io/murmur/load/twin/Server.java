package io.murmur.load.twin;

import io.murmur.resp.Reply;
import java.io.IOException;
import java.util.List;

/// A node or a Redis server, which executes one command at a time.
public interface Server {

    /// Returns the reply, which may be an error.
    ///
    /// @throws IOException if no reply arrived, so that the outcome is unknown
    Reply call(List<String> command) throws IOException;
}
