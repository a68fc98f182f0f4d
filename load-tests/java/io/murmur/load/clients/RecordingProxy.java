package io.murmur.load.clients;

import io.murmur.resp.CommandTable;
import io.murmur.server.redis.fixture.ReplyReader;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// A proxy between clients and a server that records a [Conversation] for each connection.
final class RecordingProxy implements AutoCloseable {

    /// A stream that copies everything read from it.
    private static final class Copying extends FilterInputStream {

        private final OutputStream copy;

        Copying(InputStream in, OutputStream copy) {
            super(in);
            this.copy = copy;
        }

        @Override
        public int read() throws IOException {
            int next = super.read();
            if (next >= 0) {
                copy.write(next);
            }
            return next;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = super.read(buffer, offset, length);
            if (count > 0) {
                copy.write(buffer, offset, count);
            }
            return count;
        }
    }

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final int target;
    private final CommandTable commands;
    private final List<Conversation> conversations = new CopyOnWriteArrayList<>();

    /// @param target the port of the server
    RecordingProxy(int target, CommandTable commands) throws IOException {
        this.target = target;
        this.commands = commands;
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    /// Returns one conversation for each connection, in the order in which the connections were opened.
    List<Conversation> conversations() {
        return List.copyOf(conversations);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                Socket behind = new Socket(InetAddress.getLoopbackAddress(), target);
                Conversation conversation = new Conversation(commands);
                conversations.add(conversation);
                Thread.ofVirtual().start(() -> pass(client, behind, conversation::addCommand));
                Thread.ofVirtual().start(() -> pass(behind, client, conversation::addAnswer));
            }
        } catch (IOException e) {
            // The server socket was closed.
            return;
        }
    }

    /// Records data, and forwards it in the same chunks in which it arrived.
    private static void pass(Socket from, Socket to, Consumer<String> recorder) {
        try (from;
                to) {
            InputStream in = new BufferedInputStream(from.getInputStream());
            OutputStream out = new BufferedOutputStream(to.getOutputStream());
            ReplyReader messages = new ReplyReader(new Copying(in, out));
            while (true) {
                recorder.accept(messages.read());
                if (in.available() == 0) {
                    out.flush();
                }
            }
        } catch (IOException e) {
            // One side has closed its connection. Closing the other connection passes that on.
            return;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
