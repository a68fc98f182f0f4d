package io.murmur.load.target;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A Redis client that connects on demand, and reconnects after a connection has failed. It never retries a command
/// by itself. Not thread-safe.
public final class Caller implements AutoCloseable {

    private final List<InetSocketAddress> addresses;
    private final List<String> greeting;
    private final int timeoutMillis;
    private int current;
    private @Nullable RespClient client;

    /// @param timeoutMillis the timeout for connecting, and for each reply
    public Caller(InetSocketAddress address, int timeoutMillis) {
        this(List.of(address), List.of(), timeoutMillis);
    }

    /// Creates a client that fails over to the next address when it cannot connect.
    ///
    /// @param greeting the first command on each connection, such as AUTH; empty for none
    /// @param timeoutMillis the timeout for connecting, and for each reply
    public Caller(List<InetSocketAddress> addresses, List<String> greeting, int timeoutMillis) {
        this.addresses = List.copyOf(addresses);
        this.greeting = List.copyOf(greeting);
        this.timeoutMillis = timeoutMillis;
    }

    /// Connects if there is no connection.
    ///
    /// @return whether the client is connected, which it must be to send a command
    public boolean connect() {
        for (int tries = 0; client == null && tries < addresses.size(); tries++) {
            try {
                client = new RespClient(addresses.get(current), timeoutMillis);
                greet(client);
            } catch (IOException e) {
                close();
                current = (current + 1) % addresses.size();
            }
        }
        return client != null;
    }

    /// Sends the greeting. A rejection can be ignored, because the server then also rejects the following commands.
    private void greet(RespClient connected) throws IOException {
        if (!greeting.isEmpty()) {
            try {
                connected.call(greeting.toArray(String[]::new));
            } catch (RespClient.RefusedException refused) {
                return;
            }
        }
    }

    /// Works like [RespClient#call].
    ///
    /// @throws RespClient.RefusedException if the reply is an error
    /// @throws IOException if no reply arrived, or if there is no connection ([#connect])
    public @Nullable String call(String... words) throws IOException {
        RespClient connected = connection();
        try {
            return connected.call(words);
        } catch (RespClient.RefusedException e) {
            throw e;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Sends a pipeline, and returns its replies. The first error closes the connection, and is thrown as by [#call].
    public List<@Nullable String> callAll(List<List<String>> commands) throws IOException {
        RespClient connected = connection();
        try {
            connected.sendAll(commands);
            List<@Nullable String> replies = new ArrayList<>();
            while (replies.size() < commands.size()) {
                replies.add(connected.receive());
            }
            return replies;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private RespClient connection() throws IOException {
        if (client == null) {
            throw new IOException("not connected to " + addresses.get(current));
        }
        return client;
    }

    @Override
    public void close() {
        try {
            if (client != null) {
                client.close();
            }
        } catch (IOException e) {
            // No command is in flight on the connection, so the error does not matter.
            return;
        } finally {
            client = null;
        }
    }
}
