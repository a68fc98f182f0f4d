package io.murmur.server.redis;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.resp.Decoded;
import io.murmur.resp.RequestDecoder;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The fuzz target of `load-tests/run fuzz door`. It sends bytes to a server that has an in-memory store.
///
/// Replies must be well-formed and must not be internal errors. The server must not close a connection without a
/// reason, and it must keep serving a second client.
public final class ServerFuzz implements AutoCloseable {

    /// The number of inputs after which the store is replaced. Otherwise hours of fuzzing would fill the memory
    /// with keys.
    private static final int INPUTS_PER_STORE = 20_000;

    private static final RedisServerSettings SETTINGS = RedisServerSettings.loopback();
    private static final String END = "the end of the requests";
    /// The commands that mark the end of an input. `RESET` comes first, because the input may have switched replies
    /// off or begun a transaction.
    private static final String ASK_FOR_END =
            RawClient.command(List.of("RESET")) + RawClient.command(List.of("ECHO", END));

    private static @Nullable ServerFuzz current;

    private final ServerFixture servers;
    private RawClient neighbour;
    private int inputs;

    ServerFuzz(ClientOperations operations) throws IOException {
        servers = new ServerFixture(SETTINGS, operations);
        neighbour = servers.connect();
    }

    /// Warms up the server. Jazzer calls this method first. Without it, the time for instrumenting the server's
    /// classes would count towards the first input.
    public static void fuzzerInitialize() throws IOException {
        fuzzerTestOneInput(new byte[0]);
    }

    /// Runs one input. Jazzer calls this method from a single thread.
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        if (current == null) {
            current = new ServerFuzz(ServerFixture.memory());
        }
        current.feed(input);
        if (current.inputs == INPUTS_PER_STORE) {
            current.close();
            current = null;
        }
    }

    /// Sends the complete requests, reads their replies, sends the rest and disconnects.
    void feed(byte[] input) throws IOException {
        inputs++;
        int complete = endOfRequests(input);
        try (RawClient client = servers.connect()) {
            OutputStream out = client.socket().getOutputStream();
            out.write(input, 0, complete);
            client.send(ASK_FOR_END);
            if (!readToTheEnd(client) && !mayEndConnections(input)) {
                throw new AssertionError("the server closed the connection");
            }
            out.write(input, complete, input.length - complete);
        } catch (SocketException _) {
            // The server closed the connection while this client was still writing.
        }
        askNeighbour(input);
    }

    private static int endOfRequests(byte[] input) {
        RequestDecoder decoder = new RequestDecoder(SETTINGS.connectionLimits().request());
        ByteBuffer chunk = ByteBuffer.wrap(input);
        int end = 0;
        Decoded decoded = decoder.next(chunk);
        while (decoded instanceof Decoded.Complete || decoded instanceof Decoded.Skipped) {
            end = chunk.position();
            decoded = decoder.next(chunk);
        }
        return end;
    }

    private static boolean readToTheEnd(RawClient client) throws IOException {
        try {
            String reply = client.read();
            while (!reply.equals('"' + END + '"')) {
                if (reply.startsWith("-ERR internal error")) {
                    throw new AssertionError(reply);
                }
                reply = client.read();
            }
            return true;
        } catch (EOFException | SocketException _) {
            return false;
        }
    }

    private static boolean mayEndConnections(byte[] input) {
        String text = new String(input, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
        return Stream.of("QUIT", "KILL", "POST", "HOST:").anyMatch(text::contains);
    }

    private void askNeighbour(byte[] input) throws IOException {
        try {
            String reply = neighbour.ask("PING");
            if (!reply.equals("PONG")) {
                throw new AssertionError("another client was answered " + reply);
            }
        } catch (EOFException | SocketException closed) {
            if (!mayEndConnections(input)) {
                throw new AssertionError("another client was sent away", closed);
            }
            neighbour = servers.connect();
        }
    }

    @Override
    public void close() throws IOException {
        neighbour.close();
        servers.close();
    }
}
