package io.murmur.lab.probe;

import io.murmur.lab.local.DevNode;
import io.murmur.machine.trace.Stage;
import io.murmur.machine.trace.TimeKind;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.transport.redis.RedisConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A Redis client that sends one command at a time to one node and records the outcome. It never retries a command.
/// If the connection is lost, the next command reconnects. Not thread-safe.
public final class Client implements AutoCloseable {

    /// The character that pads values to the requested size.
    private static final char PADDING = '~';

    private static final double MICROS_PER_MILLI = 1_000;

    /// A command whose reply has not been read yet.
    ///
    /// @param value the value to write; null for a read
    /// @param refusal the reason why the command was not sent; null if it may have been sent
    private record PendingCommand(
            Item item,
            @Nullable String value,
            boolean isTraced,
            long sentNanos,
            @Nullable String refusal) {}

    private final int node;
    private final int port;
    private final int valueBytes;
    private @Nullable RedisConnection connection;
    private @Nullable PendingCommand pending;

    /// @param node the index of the node, which is stored in each [Recorded] command
    /// @param valueBytes the size to which shorter values are padded
    public Client(int node, DevNode address, int valueBytes) {
        this.node = node;
        this.port = address.ports().single();
        this.valueBytes = valueBytes;
    }

    public Recorded write(Item item, String value) {
        send(item, value, false);
        return receive();
    }

    public Recorded read(Item item) {
        send(item, null, false);
        return receive();
    }

    /// Sends a command. The caller must call [#receive] next.
    ///
    /// @param value the value to write; null for a read
    /// @param isTraced whether to ask the node for a breakdown of the latency, with `KV.DELAYS`
    public void send(Item item, @Nullable String value, boolean isTraced) {
        List<String> command = new ArrayList<>(isTraced ? List.of("KV.DELAYS") : List.of());
        command.addAll(value == null ? item.readCommand() : item.writeCommand(pad(value)));
        RedisConnection openConnection;
        try {
            openConnection = ensureConnected();
        } catch (IOException down) {
            pending = new PendingCommand(item, value, isTraced, System.nanoTime(), "The node is down.");
            return;
        }
        pending = new PendingCommand(item, value, isTraced, System.nanoTime(), null);
        try {
            openConnection.send(command);
        } catch (IOException lost) {
            // Part of the command may have arrived, so `receive` reports the outcome as unknown.
            close();
        }
    }

    private String pad(String value) {
        return value + String.valueOf(PADDING).repeat(Math.max(0, valueBytes - value.length()));
    }

    /// Removes the padding from a value.
    static String unpad(String value) {
        int end = value.indexOf(PADDING);
        return end < 0 ? value : value.substring(0, end);
    }

    private RedisConnection ensureConnected() throws IOException {
        if (connection == null) {
            connection = new RedisConnection(port);
        }
        return connection;
    }

    /// Sends a command that changes the state of the current connection.
    ///
    /// @throws IOException if the node refuses it
    public void configure(List<String> command) throws IOException {
        if (ensureConnected().call(command.toArray(String[]::new)) instanceof Reply.Failure failure) {
            throw new IOException(String.join(" ", command) + " has failed: " + failure.text());
        }
    }

    /// Sends a `PING` and waits for the reply.
    public void ping() throws IOException {
        RedisConnection openConnection = ensureConnected();
        openConnection.send(List.of("PING"));
        var _ = openConnection.receive();
    }

    /// Waits for the outcome of the command that was sent last.
    public Recorded receive() {
        PendingCommand command = Objects.requireNonNull(pending);
        if (command.refusal() != null) {
            return recordFailure(command, Recorded.Outcome.REFUSED, command.refusal());
        }
        try {
            if (connection != null) {
                return recordReply(command, connection.receive());
            }
        } catch (IOException lost) {
            close();
        }
        return recordFailure(command, Recorded.Outcome.UNKNOWN, "The connection ended without a reply.");
    }

    private Recorded recordReply(PendingCommand command, Reply rawReply) {
        long endNanos = System.nanoTime();
        boolean hasTrace = command.isTraced() && rawReply instanceof Reply.Array;
        Reply reply = hasTrace ? fieldOf(rawReply, "reply") : rawReply;
        if (reply instanceof Reply.Failure failure) {
            boolean isUnknown = failure.code().equals("UNKNOWN");
            return recordFailure(
                    command, isUnknown ? Recorded.Outcome.UNKNOWN : Recorded.Outcome.REFUSED, failure.text());
        }
        String writtenValue = command.value();
        return new Recorded(
                node,
                command.item(),
                writtenValue != null,
                writtenValue != null
                        ? List.of(writtenValue)
                        : parseValues(reply, command.item().protocol()),
                command.sentNanos(),
                endNanos,
                Recorded.Outcome.ACKNOWLEDGED,
                "",
                hasTrace ? parseDelays(rawReply) : null);
    }

    private Recorded recordFailure(PendingCommand command, Recorded.Outcome outcome, String error) {
        String writtenValue = command.value();
        List<String> values = writtenValue == null ? List.of() : List.of(writtenValue);
        return new Recorded(
                node,
                command.item(),
                writtenValue != null,
                values,
                command.sentNanos(),
                System.nanoTime(),
                outcome,
                error,
                null);
    }

    private static List<String> parseValues(Reply reply, Protocol protocol) {
        Reply values = protocol.isLeaderless() ? fieldOf(reply, "values") : reply;
        return (values instanceof Reply.Bulk ? List.of(values) : elementsOf(values))
                .stream()
                        .map(value -> value instanceof Reply.Bulk ? unpad(value.toString()) : "")
                        .toList();
    }

    /// Sums the spans of a trace by kind of delay. Leaves out the commit round of a transaction, because only
    /// `KV.DELAYS` waits for that round.
    private static Recorded.Delays parseDelays(Reply trace) {
        Map<String, Double> millisByKind = new TreeMap<>();
        elementsOf(fieldOf(trace, "operations")).stream()
                .flatMap(operation -> elementsOf(fieldOf(operation, "path")).stream())
                .map(Client::elementsOf)
                // A span is a list that starts with its stage, has the kind of delay third, and ends with its
                // duration.
                .filter(span -> !span.getFirst().toString().equals(Stage.COMMIT.text()))
                .forEach(span -> millisByKind.merge(span.get(2).toString(), millisOf(span.getLast()), Double::sum));
        return new Recorded.Delays(
                millisByKind.getOrDefault(TimeKind.NETWORK.text(), 0.0),
                millisByKind.getOrDefault(TimeKind.PROCESSING.text(), 0.0),
                millisByKind.getOrDefault(TimeKind.WAITING.text(), 0.0));
    }

    private static double millisOf(Reply micros) {
        return micros instanceof Reply.Int(var number) ? number / MICROS_PER_MILLI : 0;
    }

    static List<Reply> elementsOf(Reply reply) {
        return reply instanceof Reply.Array(var elements) ? elements : List.of();
    }

    /// Returns a field of a map, which RESP2 sends as a list of alternating names and values.
    static Reply fieldOf(Reply map, String name) {
        List<Reply> elements = elementsOf(map);
        int nameIndex = elements.indexOf(Reply.bulk(name));
        return nameIndex < 0 ? Replies.NULL : elements.get(nameIndex + 1);
    }

    /// Closes the connection. The next command opens a new one.
    @Override
    public void close() {
        if (connection != null) {
            connection.close();
        }
        connection = null;
    }
}
