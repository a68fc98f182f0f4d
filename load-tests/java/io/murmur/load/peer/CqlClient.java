package io.murmur.load.peer;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Runs single statements on one Cassandra node, with a timeout on every step.
///
/// Source: CQL binary protocol v4, sections 2 and 4.
final class CqlClient implements AutoCloseable {

    /// The consistency level, which is the number of replicas that must reply.
    enum Consistency {
        ONE(1),
        ALL(5);

        private final int code;

        Consistency(int code) {
            this.code = code;
        }
    }

    private static final int VERSION = 4;
    private static final int STARTUP = 1;
    private static final int QUERY = 7;
    private static final int ERROR = 0;

    private final Socket socket = new Socket();

    /// @param timeoutMillis the timeout for connecting, and for each reply
    CqlClient(InetSocketAddress address, int timeoutMillis) throws IOException {
        try {
            socket.connect(address, timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            ByteArrayOutputStream options = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(options);
            out.writeShort(1);
            out.writeUTF("CQL_VERSION");
            out.writeUTF("3.0.0");
            ask(STARTUP, options.toByteArray());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /// Runs a statement and waits until it has been executed.
    ///
    /// @throws IOException if the statement was rejected, or its outcome is unknown
    void run(String statement, Consistency consistency) throws IOException {
        byte[] text = statement.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream query = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(query);
        out.writeInt(text.length);
        out.write(text);
        out.writeShort(consistency.code);
        out.writeByte(0);
        ask(QUERY, query.toByteArray());
    }

    private void ask(int kind, byte[] body) throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(frame);
        out.writeByte(VERSION);
        out.writeByte(0);
        out.writeShort(0);
        out.writeByte(kind);
        out.writeInt(body.length);
        out.write(body);
        frame.writeTo(socket.getOutputStream());

        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readInt();
        int answer = in.readUnsignedByte();
        byte[] words = in.readNBytes(in.readInt());
        if (answer == ERROR) {
            throw new IOException("Cassandra refused: " + new String(words, StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
