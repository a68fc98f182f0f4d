package io.murmur.load.generator;

import io.murmur.load.codec.BrokenConnectionException;
import io.murmur.load.codec.Codec;
import io.murmur.load.codec.Operation;
import io.murmur.load.codec.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// One thread of the generator, with its share of the connections.
///
/// It first connects. Then it sends requests until `untilNanos` or until the last key. Finally, it waits until all
/// requests have a reply or time out.
final class Loop implements Callable<Tally>, AutoCloseable {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long WAIT_MILLIS_MAX = 100;
    private static final long NAP_NANOS = 50_000;

    private final Selector selector = Selector.open();
    private final List<Connection> connections = new ArrayList<>();
    /// The free pipeline slots. A connection appears once for each additional request that it can send.
    private final ArrayDeque<Connection> free = new ArrayDeque<>();
    private final Connection.Answers answers = this::finish;
    private final Tally tally = new Tally();
    private final Keys keys;
    private final int readPercent;
    private final SplittableRandom random;

    private Pace pace = new Pace.Closed();
    private long recordFromNanos;
    private long untilNanos;
    private long upcomingKey;
    private int underWay;

    Loop(Keys keys, int readPercent, SplittableRandom random) throws IOException {
        this.keys = keys;
        this.readPercent = readPercent;
        this.random = random;
    }

    /// @param codecs one codec for each request that may be in flight
    void connect(InetSocketAddress address, List<Codec> codecs, int bufferBytes) throws IOException {
        Connection connection = Connection.open(address, codecs, bufferBytes, selector);
        connections.add(connection);
        codecs.forEach(_ -> free.add(connection));
    }

    /// Sets the times of the round, once all threads are connected.
    void schedule(Pace chosen, long fromNanos, long toNanos) {
        pace = chosen;
        recordFromNanos = fromNanos;
        untilNanos = toNanos;
    }

    @Override
    public Tally call() throws IOException {
        upcomingKey = keys.next();
        long nowNanos = System.nanoTime();
        while (nowNanos < untilNanos && !isFinished()) {
            sendDue(nowNanos);
            await(nowNanos);
            nowNanos = System.nanoTime();
        }
        drain();
        countUnanswered();
        return tally;
    }

    private boolean isFinished() {
        return upcomingKey == Keys.NONE && underWay == 0;
    }

    /// Sends the requests that are due. Successive requests on the same connection are sent together.
    private void sendDue(long nowNanos) throws IOException {
        while (canSend(nowNanos)) {
            Connection connection = free.remove();
            send(connection, nowNanos);
            if (free.peek() != connection || !canSend(nowNanos)) {
                connection.flush();
            }
        }
    }

    private boolean canSend(long nowNanos) {
        return !free.isEmpty() && upcomingKey != Keys.NONE && pace.dueNanos(nowNanos) <= nowNanos;
    }

    private void send(Connection connection, long nowNanos) throws IOException {
        Operation operation = random.nextInt(100) < readPercent ? Operation.GET : Operation.SET;
        connection.send(operation, upcomingKey, pace.take(nowNanos));
        upcomingKey = keys.next();
        underWay++;
        if (nowNanos >= recordFromNanos && nowNanos < untilNanos) {
            tally.countSent();
        }
    }

    /// Waits for replies, or until the next request is due. A selector can wait only for whole milliseconds, so the
    /// thread sleeps for shorter times.
    private void await(long nowNanos) throws IOException {
        long restNanos =
                free.isEmpty() || upcomingKey == Keys.NONE ? Long.MAX_VALUE : pace.dueNanos(nowNanos) - nowNanos;
        if (restNanos >= TimeUnit.MILLISECONDS.toNanos(1)) {
            selector.select(this::read, Math.min(WAIT_MILLIS_MAX, restNanos / 1_000_000));
        } else if (selector.selectNow(this::read) == 0) {
            LockSupport.parkNanos(Math.min(NAP_NANOS, restNanos));
        }
    }

    private void read(SelectionKey key) {
        Connection connection = (Connection) key.attachment();
        try {
            connection.advance(answers);
        } catch (IOException e) {
            throw new BrokenConnectionException("a connection broke: " + e.getMessage());
        }
    }

    private void finish(Connection connection, Reply reply, long dueNanos) {
        long nowNanos = System.nanoTime();
        underWay--;
        free.add(connection);
        long countedNanos = pace.countedNanos(dueNanos, nowNanos);
        if (countedNanos >= recordFromNanos && countedNanos < untilNanos) {
            tally.record(reply, nowNanos - dueNanos);
            if (reply == Reply.REFUSED) {
                tally.refusal(connection.refusal());
            }
        }
    }

    private void drain() throws IOException {
        long limitNanos = System.nanoTime() + TIMEOUT_NANOS;
        while ((underWay > 0 || pace.hasOverdue(untilNanos)) && System.nanoTime() < limitNanos) {
            while (!free.isEmpty() && pace.hasOverdue(untilNanos)) {
                Connection connection = free.remove();
                send(connection, untilNanos);
                connection.flush();
            }
            selector.select(this::read, WAIT_MILLIS_MAX);
        }
    }

    /// Counts the requests that are still in flight, and the requests that an open loop could not send because no
    /// connection was free.
    private void countUnanswered() {
        for (int index = 0; index < underWay; index++) {
            tally.record(Reply.PENDING, 0);
        }
        for (; pace.hasOverdue(untilNanos); pace.take(untilNanos)) {
            tally.record(Reply.PENDING, 0);
        }
    }

    @Override
    public void close() throws IOException {
        for (Connection connection : connections) {
            connection.close();
        }
        selector.close();
    }
}
