package io.murmur.load.codec;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/// The client's end of an encrypted connection.
final class TlsChannel implements ByteChannel {

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SocketChannel channel;
    private final SSLEngine engine;
    /// The received bytes that are not decrypted yet.
    private final ByteBuffer arrived;
    /// The encrypted bytes that are not sent yet.
    private final ByteBuffer leaving;

    /// Performs the TLS handshake.
    ///
    /// @param channel a connected channel in blocking mode
    TlsChannel(SocketChannel channel, SSLContext context) throws IOException {
        this.channel = channel;
        engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        int recordBytes = engine.getSession().getPacketBufferSize();
        arrived = ByteBuffer.allocateDirect(2 * recordBytes);
        leaving = ByteBuffer.allocateDirect(recordBytes);
        engine.beginHandshake();
        shakeHands();
    }

    private void shakeHands() throws IOException {
        ByteBuffer none = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_WRAP -> send(NOTHING);
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    SSLEngineResult.Status status = decrypt(none).getStatus();
                    if (status == SSLEngineResult.Status.CLOSED
                            || (status == SSLEngineResult.Status.BUFFER_UNDERFLOW && channel.read(arrived) < 0)) {
                        throw new SSLException("the server closed the connection instead of encrypting it");
                    }
                }
                case FINISHED, NOT_HANDSHAKING -> {
                    return;
                }
            }
        }
    }

    /// Reads all data that has arrived. `target` must have space for all of it, because the selector would not
    /// report data that is left in this channel's buffer.
    @Override
    public int read(ByteBuffer target) throws IOException {
        int start = target.position();
        boolean ended = channel.read(arrived) < 0;
        SSLEngineResult record = decrypt(target);
        while (record.getStatus() == SSLEngineResult.Status.OK && record.bytesConsumed() > 0) {
            record = decrypt(target);
        }
        if (record.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
            throw new SSLException("no space for a reply of " + arrived.position() + " encrypted bytes");
        }
        return ended || engine.isInboundDone() ? -1 : target.position() - start;
    }

    /// Decrypts one record, if it has arrived completely.
    private SSLEngineResult decrypt(ByteBuffer target) throws SSLException {
        arrived.flip();
        SSLEngineResult result = engine.unwrap(arrived, target);
        arrived.compact();
        return result;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        int bytes = source.remaining();
        while (source.hasRemaining()) {
            send(source);
        }
        return bytes;
    }

    /// Sends one record, and waits if the socket is full. The socket's buffer is much larger than all requests in
    /// flight.
    private void send(ByteBuffer source) throws IOException {
        engine.wrap(source, leaving);
        leaving.flip();
        while (leaving.hasRemaining()) {
            channel.write(leaving);
        }
        leaving.clear();
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
