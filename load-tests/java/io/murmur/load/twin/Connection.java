package io.murmur.load.twin;

import io.murmur.load.target.RespClient;
import io.murmur.resp.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A connection that is opened on demand. A command that cannot be sent gets `CLUSTERDOWN`, because it has no effect.
public final class Connection implements Server, AutoCloseable {

    private final InetSocketAddress address;
    private final int timeoutMillis;
    private @Nullable RespClient client;

    public Connection(InetSocketAddress address, int timeoutMillis) {
        this.address = address;
        this.timeoutMillis = timeoutMillis;
    }

    @Override
    public Reply call(List<String> command) throws IOException {
        if (client == null) {
            try {
                client = new RespClient(address, timeoutMillis);
            } catch (IOException refused) {
                return new Reply.Failure("CLUSTERDOWN", "no connection");
            }
        }
        try {
            client.sendAll(List.of(command));
            return client.answer();
        } catch (IOException lost) {
            close();
            throw lost;
        }
    }

    @Override
    public void close() throws IOException {
        RespClient closing = client;
        client = null;
        if (closing != null) {
            closing.close();
        }
    }
}
