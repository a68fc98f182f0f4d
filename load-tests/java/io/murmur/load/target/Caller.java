package io.murmur.load.target;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A Redis client that connects when it is needed, and again after a connection has failed. It never repeats a
/// command by itself. For one thread.
public final class Caller implements AutoCloseable {

    private final List<InetSocketAddress> addresses;
    private final List<String> greeting;
    private final int timeoutMillis;
    private int current;
    private @Nullable RespClient client;

    /// @param timeoutMillis for connecting, and for each answer
    public Caller(InetSocketAddress address, int timeoutMillis) {
        this(List.of(address), List.of(), timeoutMillis);
    }

    /// A client that goes on with the next address when it cannot connect to one.
    ///
    /// @param greeting the first command on each connection, such as AUTH; empty for none
    /// @param timeoutMillis for connecting, and for each answer
    public Caller(List<InetSocketAddress> addresses, List<String> greeting, int timeoutMillis) {
        this.addresses = List.copyOf(addresses);
        this.greeting = List.copyOf(greeting);
        this.timeoutMillis = timeoutMillis;
    }

    /// Connects if there is no connection.
    ///
    /// @return whether there is a connection now; without one, nothing can be sent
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

    /// A server that refuses the greeting refuses the following commands, too, so their sender learns of it.
    private void greet(RespClient connected) throws IOException {
        if (!greeting.isEmpty()) {
            try {
                connected.call(greeting.toArray(String[]::new));
            } catch (RespClient.RefusedException refused) {
                return;
            }
        }
    }

    /// As [RespClient#call].
    ///
    /// @throws RespClient.RefusedException if the answer is an error
    /// @throws IOException if no answer came, or there is no connection ([#connect])
    public @Nullable String call(String... words) throws IOException {
        RespClient connected = client;
        if (connected == null) {
            throw new IOException("not connected to " + addresses.get(current));
        }
        try {
            return connected.call(words);
        } catch (RespClient.RefusedException e) {
            throw e;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @Override
    public void close() {
        try {
            if (client != null) {
                client.close();
            }
        } catch (IOException e) {
            // No command is under way on the connection.
            return;
        } finally {
            client = null;
        }
    }
}
