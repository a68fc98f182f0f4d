package io.murmur.load.target;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// A blocking Redis client with a timeout for every step. It never retries a command by itself. Not thread-safe.
public final class RespClient implements AutoCloseable {

    /// Thrown when the server replies with an error. The connection can still be used.
    public static final class RefusedException extends IOException {

        private static final long serialVersionUID = 1;

        /// The error codes that mean that the command was not executed (`src/docs/develop/clients.md`, "Errors").
        private static final List<String> NOT_EXECUTED =
                List.of("OVERLOADED", "TRYAGAIN", "CLUSTERDOWN", "NOTSUPPORTED", "DISKFULL", "CLOCKAHEAD", "LOADING");

        public RefusedException(String message) {
            super(message);
        }

        /// Returns the error code, which is the first word of the error.
        public String code() {
            return String.valueOf(getMessage()).split(" ", 2)[0];
        }

        /// Returns true if the command was certainly not executed, and false if its outcome is unknown.
        public boolean isNotExecuted() {
            String text = String.valueOf(getMessage());
            return NOT_EXECUTED.stream().anyMatch(text::startsWith);
        }
    }

    private static final int BULK_BYTES_MAX = 1 << 20;
    private static final int LINE_BYTES_MAX = 1 << 12;

    private final Socket socket = new Socket();
    private final InputStream in;

    /// @param timeoutMillis the timeout for connecting, and for each reply
    public RespClient(InetSocketAddress address, int timeoutMillis) throws IOException {
        try {
            socket.setTcpNoDelay(true);
            socket.connect(address, timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            in = new BufferedInputStream(socket.getInputStream());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /// Sends one command and returns its reply: a string, a number as a string, or null for a nil reply.
    ///
    /// @throws RefusedException if the reply is an error
    /// @throws IOException if no reply arrived, in which case the outcome is unknown
    public @Nullable String call(String... words) throws IOException {
        send(words);
        return receive();
    }

    /// Sends one command and checks its reply.
    ///
    /// @throws IOException unless the reply, as text, equals `expected`
    public void expect(Object expected, String... words) throws IOException {
        send(words);
        expectNext(expected, words[0]);
    }

    /// Works like [#expect], for the oldest pending command.
    public void expectNext(Object expected, String command) throws IOException {
        String reply = receive();
        if (!expected.toString().equals(reply)) {
            throw new IOException(command + " returned " + reply + " instead of " + expected);
        }
    }

    /// Sends one command without waiting.
    public void send(String... words) throws IOException {
        sendAll(List.<List<String>>of(List.of(words)));
    }

    /// Sends several commands without waiting. Their replies arrive in the same order.
    public void sendAll(List<List<String>> commands) throws IOException {
        sendEncoded(encode(commands));
    }

    /// Encodes commands for [#sendEncoded].
    public static byte[] encode(List<List<String>> commands) {
        StringBuilder request = new StringBuilder();
        commands.forEach(words -> append(words, request));
        return request.toString().getBytes(StandardCharsets.UTF_8);
    }

    /// Sends commands that are already encoded in the Redis protocol, without waiting.
    public void sendEncoded(byte[] commands) throws IOException {
        socket.getOutputStream().write(commands);
    }

    private static void append(List<String> words, StringBuilder request) {
        request.append('*').append(words.size()).append("\r\n");
        for (String word : words) {
            int bytes = word.getBytes(StandardCharsets.UTF_8).length;
            request.append('$').append(bytes).append("\r\n").append(word).append("\r\n");
        }
    }

    /// Waits for the reply to the oldest pending command. For an array, it returns the elements on separate lines.
    public @Nullable String receive() throws IOException {
        return textOf(answer());
    }

    private static @Nullable String textOf(Reply reply) throws RefusedException {
        return switch (reply) {
            case Reply.Failure(var code, var sentence) ->
                throw new RefusedException(sentence.isEmpty() ? code : code + " " + sentence);
            case Reply.Array(var elements) -> {
                StringJoiner lines = new StringJoiner("\n");
                for (Reply element : elements) {
                    lines.add(String.valueOf(textOf(element)));
                }
                yield lines.toString();
            }
            case Reply.Simple(var text) -> text;
            case Reply.Int(var value) -> Long.toString(value);
            case Reply.Bulk bulk -> bulk.toString();
            case Reply.Null _, Reply.NullArray _ -> null;
            case Reply.Real _, Reply.Bool _, Reply.Verbatim _, Reply.Set _, Reply.Map _ ->
                throw new IllegalStateException("RESP2 has no such reply: " + reply);
        };
    }

    /// Works like [#receive], but returns a typed reply. An error is returned as a reply too.
    public Reply answer() throws IOException {
        String line = line();
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '+' -> new Reply.Simple(rest);
            case ':' -> Reply.number(Long.parseLong(rest));
            case '_' -> Replies.NULL;
            case '-' -> {
                String[] words = rest.split(" ", 2);
                yield new Reply.Failure(words[0], words.length == 1 ? "" : words[1]);
            }
            case '$' -> bulk(Integer.parseInt(rest));
            case '*' -> listing(Integer.parseInt(rest));
            default -> throw new ProtocolException("no reply starts with " + line);
        };
    }

    private Reply listing(int count) throws IOException {
        if (count < 0) {
            return Replies.NULL_ARRAY;
        }
        List<Reply> elements = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            elements.add(answer());
        }
        return new Reply.Array(elements);
    }

    private Reply bulk(int bytes) throws IOException {
        if (bytes > BULK_BYTES_MAX) {
            throw new ProtocolException("a reply of " + bytes + " bytes");
        }
        if (bytes < 0) {
            return Replies.NULL;
        }
        byte[] value = in.readNBytes(bytes + 2);
        if (value.length < bytes + 2) {
            throw new EOFException("the connection was closed");
        }
        return Reply.bulk(Arrays.copyOf(value, bytes));
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        while (line.length() <= LINE_BYTES_MAX) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the connection was closed");
            }
            if (next == '\n' && line.length() > 1) {
                return line.substring(0, line.length() - 1);
            }
            line.append((char) next);
        }
        throw new ProtocolException("a line without end");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
