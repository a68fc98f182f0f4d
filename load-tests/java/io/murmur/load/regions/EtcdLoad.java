package io.murmur.load.regions;

import io.murmur.lab.Figures;
import io.murmur.load.codec.Codec;
import io.murmur.load.codec.EtcdCodec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.Operation;
import io.murmur.load.codec.Reply;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// The latencies of etcd under the light load of the lab: at each site, 8 connections with 5 commands per second each.
/// Half of the commands are puts of 100 bytes, and half are linearizable reads.
record EtcdLoad(int sites, List<Sample> samples) {

    private static final int CONNECTIONS_PER_SITE = 8;
    private static final int VALUE_BYTES = 100;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final long SPACING_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long WARM_UP_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final double NANOS_PER_MILLI = 1e6;

    record Sample(int site, boolean isWrite, boolean isAnswered, double millis) {}

    /// Warms up, and then measures for `millis`.
    static EtcdLoad run(List<InetSocketAddress> addresses, long millis) throws IOException, InterruptedException {
        int count = addresses.size() * CONNECTIONS_PER_SITE;
        KeySpace keys = new KeySpace(count, VALUE_BYTES);
        long startNanos = System.nanoTime();
        long fromNanos = startNanos + WARM_UP_NANOS;
        List<List<Sample>> byConnection = Parallel.times(count, number -> {
            Pause.until(startNanos + SPACING_NANOS * number / count);
            try (Connection connection = new Connection(addresses, number, keys)) {
                return connection.run(fromNanos, fromNanos + TimeUnit.MILLISECONDS.toNanos(millis));
            }
        });
        return new EtcdLoad(
                addresses.size(), byConnection.stream().flatMap(List::stream).toList());
    }

    /// Returns the latency of the writes or the reads at each site.
    List<LatencyTable.Cell> cells(boolean isWrite) {
        return IntStream.range(0, sites)
                .mapToObj(site -> cellOf(samples.stream()
                        .filter(sample -> sample.site() == site && sample.isWrite() == isWrite)
                        .toList()))
                .toList();
    }

    private static LatencyTable.Cell cellOf(List<Sample> sent) {
        double[] millis = sent.stream()
                .filter(Sample::isAnswered)
                .mapToDouble(Sample::millis)
                .toArray();
        return new LatencyTable.Cell(
                millis.length == 0 ? Double.NaN : Figures.quantile(DoubleStream.of(millis), 0.5),
                millis.length == 0 ? Double.NaN : Figures.quantile(DoubleStream.of(millis), 0.99),
                sent.size() - millis.length);
    }

    /// One client with its own key.
    private static final class Connection implements AutoCloseable {

        private final int number;
        private final int site;
        private final InetSocketAddress address;
        private final Codec codec;
        private final Socket socket = new Socket();
        private final ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES);
        private final ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);

        Connection(List<InetSocketAddress> addresses, int number, KeySpace keys) {
            this.number = number;
            this.site = number % addresses.size();
            this.address = addresses.get(site);
            this.codec = new EtcdCodec(keys, "127.0.0.1:" + address.getPort());
        }

        /// Sends commands until `endNanos`, and returns those since `fromNanos`.
        List<Sample> run(long fromNanos, long endNanos) throws IOException, InterruptedException {
            socket.connect(address, TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            codec.open(out);
            // Reads must find the key. Neighbouring connections then start with different kinds of command.
            boolean isWrite = true;
            boolean repeatsWrite = number % 2 == 1;
            List<Sample> samples = new ArrayList<>();
            for (long sentNanos = System.nanoTime(); sentNanos - endNanos < 0; sentNanos = System.nanoTime()) {
                boolean isAnswered = call(isWrite ? Operation.SET : Operation.GET) == Reply.DONE;
                if (sentNanos - fromNanos >= 0) {
                    samples.add(
                            new Sample(site, isWrite, isAnswered, (System.nanoTime() - sentNanos) / NANOS_PER_MILLI));
                }
                isWrite = !isWrite || repeatsWrite;
                repeatsWrite = false;
                Pause.until(sentNanos + SPACING_NANOS);
            }
            return samples;
        }

        private Reply call(Operation operation) throws IOException {
            codec.encode(operation, number, out);
            flush();
            Reply reply = Reply.PENDING;
            while (reply == Reply.PENDING) {
                int length = socket.getInputStream().read(in.array(), in.position(), in.remaining());
                if (length < 0) {
                    throw new EOFException("etcd has closed the connection");
                }
                in.position(in.position() + length).flip();
                reply = codec.decode(in, out);
                in.compact();
                flush();
            }
            return reply;
        }

        private void flush() throws IOException {
            socket.getOutputStream().write(out.array(), 0, out.position());
            out.clear();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
