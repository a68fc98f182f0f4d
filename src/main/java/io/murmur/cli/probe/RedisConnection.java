package io.murmur.cli.probe;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A blocking connection to the plain Redis port of a local node. Not thread-safe.
final class RedisConnection implements Closeable {

    /// Twice the time after which a node answers with an error.
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Socket socket = new Socket();
    private final InputStream in;

    RedisConnection(int port) throws IOException {
        try {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            in = new BufferedInputStream(socket.getInputStream());
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    void send(List<String> command) throws IOException {
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        request.writeBytes(bytesOf("*" + command.size() + "\r\n"));
        for (String word : command) {
            byte[] bytes = bytesOf(word);
            request.writeBytes(bytesOf("$" + bytes.length + "\r\n"));
            request.writeBytes(bytes);
            request.writeBytes(bytesOf("\r\n"));
        }
        request.writeTo(socket.getOutputStream());
    }

    private static byte[] bytesOf(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /// Reads a reply in RESP2.
    Reply receive() throws IOException {
        String line = readLine();
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '+' -> new Reply.Simple(rest);
            case '-' -> failureOf(rest);
            case ':' -> Reply.number(Long.parseLong(rest));
            case '$' -> readBulk(Integer.parseInt(rest));
            case '*' -> readListing(Integer.parseInt(rest));
            default -> throw new IOException("the reply is not in the Redis protocol");
        };
    }

    private static Reply failureOf(String text) {
        String[] parts = text.split(" ", 2);
        return new Reply.Failure(parts[0], parts.length == 1 ? "" : parts[1]);
    }

    private Reply readBulk(int length) throws IOException {
        if (length < 0) {
            return Replies.NULL;
        }
        byte[] bytes = in.readNBytes(length);
        in.skipNBytes(2);
        return Reply.bulk(bytes);
    }

    private Reply readListing(int size) throws IOException {
        List<Reply> elements = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            elements.add(receive());
        }
        return new Reply.Listing(elements);
    }

    private String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\r'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the node has closed the connection");
            }
            line.write(next);
        }
        in.skipNBytes(1);
        return line.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
