package io.murmur.load.generator;

import io.murmur.load.codec.BrokenConnectionException;
import io.murmur.load.codec.Codec;
import io.murmur.load.codec.Operation;
import io.murmur.load.codec.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;

/// One connection of the load generator. Each request in flight occupies one codec until its reply arrives, so the
/// number of codecs limits the pipeline depth. Replies arrive in request order. Not thread-safe.
final class Connection implements AutoCloseable {

    /// Receives the results of requests.
    interface Answers {
        /// Called when the reply to one request has arrived.
        ///
        /// @param dueNanos the time from which the latency of the request is measured
        void answered(Connection connection, Reply reply, long dueNanos);
    }

    private final ByteChannel channel;
    private final List<Codec> codecs;
    private final long[] dueNanos;
    private final ByteBuffer in;
    private final ByteBuffer out;
    private final SelectionKey interest;

    /// The index of the codec with the oldest request in flight. If no request is in flight, the index of the next
    /// codec to use.
    private int first;
    private int inFlight;
    private String refusal = "";

    private Connection(SocketChannel socket, List<Codec> codecs, int bufferBytes, Selector selector)
            throws IOException {
        channel = codecs.getFirst().over(socket);
        this.codecs = codecs;
        dueNanos = new long[codecs.size()];
        in = ByteBuffer.allocateDirect(bufferBytes);
        out = ByteBuffer.allocateDirect(bufferBytes);
        socket.configureBlocking(false);
        interest = socket.register(selector, SelectionKey.OP_READ, this);
    }

    static Connection open(InetSocketAddress address, List<Codec> codecs, int bufferBytes, Selector selector)
            throws IOException {
        SocketChannel socket = SocketChannel.open(address);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        Connection connection = new Connection(socket, codecs, bufferBytes, selector);
        codecs.getFirst().open(connection.out);
        connection.flush();
        return connection;
    }

    /// Writes a request, which is sent with the next [#flush]. A codec must be free.
    void send(Operation operation, long key, long due) {
        int place = placeAfter(inFlight);
        dueNanos[place] = due;
        codecs.get(place).encode(operation, key, out);
        inFlight++;
    }

    private int placeAfter(int requests) {
        int place = first + requests;
        return place < dueNanos.length ? place : place - dueNanos.length;
    }

    /// Returns the message of the server's last error.
    String refusal() {
        return refusal;
    }

    /// Reads the available data. A server may also send data on an idle connection.
    void advance(Answers answers) throws IOException {
        if (channel.read(in) < 0) {
            throw new BrokenConnectionException(
                    ((SocketChannel) interest.channel()).getRemoteAddress() + " closed a connection");
        }
        in.flip();
        Reply reply = codecs.get(first).decode(in, out);
        while (reply != Reply.PENDING && inFlight > 0) {
            finish(reply, answers);
            reply = codecs.get(first).decode(in, out);
        }
        in.compact();
        flush();
    }

    private void finish(Reply reply, Answers answers) {
        int place = first;
        first = placeAfter(1);
        inFlight--;
        if (reply == Reply.REFUSED) {
            refusal = codecs.get(place).refusal();
        }
        answers.answered(this, reply, dueNanos[place]);
    }

    void flush() throws IOException {
        if (out.position() == 0) {
            return;
        }
        out.flip();
        channel.write(out);
        boolean more = out.hasRemaining();
        out.compact();
        int wanted = more ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ;
        if (interest.interestOps() != wanted) {
            interest.interestOps(wanted);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
