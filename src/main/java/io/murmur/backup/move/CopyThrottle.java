package io.murmur.backup.move;

import io.murmur.backup.load.NodeRotation;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetCommand;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.Resp;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Holds the copy to its [CopyRate]. A thread probes the nodes in turn: it reads one key of the source, and asks
/// how long the writes of clients take. Only one thread may call [#admit].
final class CopyThrottle implements AutoCloseable {

    private static final int PROBE_INTERVAL_MILLIS = 40;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;

    /// This many bytes count as one more key.
    private static final int BYTES_PER_KEY = 4 << 10;

    private final NodeRotation nodes;
    private final List<TargetCommand> probe;
    private final AtomicLong copied = new AtomicLong();
    private final Thread prober = Thread.ofVirtual().unstarted(this::followProbes);
    private final CopySchedule schedule = new CopySchedule(System.nanoTime());
    private volatile double keysPerSecond;
    private CopyRate rate = new CopyRate(0);

    CopyThrottle(TargetCluster cluster, String namespace, long run) {
        this.nodes = new NodeRotation(cluster);
        this.probe = List.of(
                new TargetCommand(0, Resp.request("KV.MOVE", "DUMP", run, namespace + ":murmur-probe")),
                new TargetCommand(0, Resp.request("KV.MOVE", "LATENCY", run)));
    }

    /// Measures the usual time of a probe, and then keeps probing.
    void begin() throws CommandFailed, InterruptedException {
        double[] millis = new double[CopyRate.SERIES_PROBES];
        for (int i = 0; i < millis.length; i++) {
            Pause.millis(PROBE_INTERVAL_MILLIS);
            millis[i] = probeMillis();
        }
        rate = new CopyRate(CopyRate.medianOf(millis));
        keysPerSecond = rate.keysPerSecond();
        prober.start();
    }

    private double probeMillis() throws CommandFailed {
        long startNanos = System.nanoTime();
        long writeMicros = Resp.number(nodes.next().sendWithoutRetry(probe).getLast(), 0);
        return Math.max(System.nanoTime() - startNanos, TimeUnit.MICROSECONDS.toNanos(writeMicros)) / NANOS_PER_MILLI;
    }

    private void followProbes() {
        try (nodes) {
            while (true) {
                long startNanos = System.nanoTime();
                Pause.millis(PROBE_INTERVAL_MILLIS);
                double millis = probeMillis();
                rate.onProbe(millis, copied.getAndSet(0) * NANOS_PER_SECOND / (System.nanoTime() - startNanos));
                keysPerSecond = rate.keysPerSecond();
            }
        } catch (InterruptedException | CommandFailed _) {
            // The run has ended, or its other connections get the same error.
        }
    }

    /// Waits until it is the turn of a key.
    ///
    /// @param keysPerSecondMin the rate that the copy keeps however slow the clients are
    void admit(DumpedKey key, double keysPerSecondMin) throws InterruptedException {
        int keys = 1 + key.payload().length() / BYTES_PER_KEY;
        copied.addAndGet(keys);
        long nowNanos = System.nanoTime();
        long dueNanos = schedule.next(nowNanos, keys / keysPerSecond, keysPerSecondMin);
        if (dueNanos - nowNanos > CopySchedule.SLACK_NANOS) {
            Pause.until(dueNanos);
        }
    }

    @Override
    public void close() {
        prober.interrupt();
    }
}
