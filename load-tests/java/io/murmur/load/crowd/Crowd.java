package io.murmur.load.crowd;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Many clients of one server that all behave in the same [CrowdBehaviour].
///
/// One thread connects the clients and sends their data as fast as the server accepts it. Until the crowd is closed,
/// the thread replaces each client that was disconnected. The counters may be read from any thread.
final class Crowd implements AutoCloseable {

    private static final int TOGETHER = 100;
    private static final int READS_PER_TURN = 10;
    private static final long TURN_NANOS = 1_000_000;

    private final InetSocketAddress server;
    private final CrowdBehaviour manner;
    private final int size;
    private final ByteBuffer words;
    private final List<Member> members = new ArrayList<>();
    private final Thread thread;

    private final AtomicLong connected = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();

    private final AtomicLong received = new AtomicLong();
    private final ByteBuffer answers = ByteBuffer.allocateDirect(16 << 10);
    private int reader;
    private volatile boolean running = true;

    /// One client, and the data that it still has to send.
    private record Member(SocketChannel channel, ByteBuffer unsent) {}

    /// Starts to connect `size` clients to a server.
    Crowd(InetSocketAddress server, CrowdBehaviour manner, int size) {
        this.server = server;
        this.manner = manner;
        this.size = size;
        this.words = ByteBuffer.wrap(manner.words());
        this.thread = Thread.ofPlatform().name("crowd").start(this::run);
    }

    /// Returns the number of connections made so far.
    long connected() {
        return connected.get();
    }

    /// Returns the number of connections that failed.
    long refused() {
        return refused.get();
    }

    /// Returns the number of bytes that the clients have read.
    long received() {
        return received.get();
    }

    private void run() {
        while (running) {
            int missing = Math.min(size - members.size(), TOGETHER);
            for (int i = 0; i < missing; i++) {
                connect();
            }
            members.removeIf(member -> !isContinuing(member));
            for (int i = 0; manner.reads() && i < Math.min(READS_PER_TURN, members.size()); i++) {
                readNext();
            }
            if (missing == 0) {
                LockSupport.parkNanos(TURN_NANOS);
            }
        }
        members.forEach(member -> disconnect(member.channel()));
    }

    /// Lets the next client read. The server must not disconnect a client that reads, so a disconnect counts as a
    /// failed connection.
    private void readNext() {
        reader = (reader + 1) % members.size();
        int count;
        try {
            count = members.get(reader).channel().read(answers.clear());
        } catch (IOException reset) {
            count = -1;
        }
        if (count < 0) {
            refused.incrementAndGet();
            disconnect(members.remove(reader).channel());
        } else {
            received.addAndGet(count);
        }
    }

    private void connect() {
        try {
            SocketChannel channel = SocketChannel.open(server);
            // Reset the connection on close. Otherwise a connection storm would keep its ports in use for a minute.
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            channel.configureBlocking(false);
            members.add(new Member(channel, words.duplicate()));
            connected.incrementAndGet();
        } catch (IOException e) {
            refused.incrementAndGet();
        }
    }

    private boolean isContinuing(Member member) {
        try {
            if (member.unsent().hasRemaining()) {
                member.channel().write(member.unsent());
            }
            if (manner.isStaying()) {
                return true;
            }
        } catch (IOException closedByTheServer) {
            // A new client replaces it.
        }
        disconnect(member.channel());
        return false;
    }

    private static void disconnect(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new IllegalStateException("a socket cannot be closed", e);
        }
    }

    /// Disconnects all clients.
    @Override
    public void close() {
        running = false;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
