package io.murmur.load.faults;

import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A connection that pipelines commands and reconnects after a failure. Not thread-safe.
final class PipelinedConnection implements AutoCloseable {

    private final InetSocketAddress address;
    private final int timeoutMillis;
    private @Nullable RespClient client;

    /// Connects when the first command is sent.
    PipelinedConnection(InetSocketAddress address, int timeoutMillis) {
        this.address = address;
        this.timeoutMillis = timeoutMillis;
    }

    /// Sends all commands, then waits for all replies.
    ///
    /// @param lost the value that stands for a missing reply
    /// @return one reply for each command
    <T> List<T> callAll(
            List<List<String>> commands,
            Function<@Nullable String, T> answered,
            Function<RespClient.RefusedException, T> refused,
            T lost) {
        List<T> results = new ArrayList<>(commands.size());
        try {
            RespClient connected = client == null ? new RespClient(address, timeoutMillis) : client;
            client = connected;
            connected.sendAll(commands);
            while (results.size() < commands.size()) {
                results.add(next(connected, answered, refused));
            }
        } catch (IOException e) {
            close();
            while (results.size() < commands.size()) {
                results.add(lost);
            }
        }
        return results;
    }

    private static <T> T next(
            RespClient connected,
            Function<@Nullable String, T> answered,
            Function<RespClient.RefusedException, T> refused)
            throws IOException {
        try {
            return answered.apply(connected.receive());
        } catch (RespClient.RefusedException e) {
            return refused.apply(e);
        }
    }

    @Override
    public void close() {
        RespClient old = client;
        client = null;
        try {
            if (old != null) {
                old.close();
            }
        } catch (IOException e) {
            // No command is in flight on this connection, so the error does not matter.
            return;
        }
    }
}
