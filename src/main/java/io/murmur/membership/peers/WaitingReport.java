package io.murmur.membership.peers;

import io.murmur.config.settings.ClusterSettings;
import io.murmur.config.settings.NodeAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reports which nodes this node is waiting for while it has no cluster. After a few seconds, it also probes those
/// nodes and reports why they do not reply. Thread-safe.
public final class WaitingReport implements AutoCloseable {

    private static final long CHECK_INTERVAL_SECONDS = 4;
    private static final int PROBED_NODES_MAX = 8;
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

    private record Waiting(String detail, List<String> names) {}

    private final Consumer<String> listener;
    private final ClusterSettings cluster;
    private final PeerAddresses peers;
    private final Network network;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("murmur-waiting").daemon(true).factory());
    private @Nullable Waiting currentWait;

    /// Starts the periodic checks of the awaited nodes. Nothing is reported before the first call of [#waitFor].
    ///
    /// @param listener receives each message and must not block
    public WaitingReport(Consumer<String> listener, ClusterSettings cluster, PeerAddresses peers, Network network) {
        this.listener = listener;
        this.cluster = cluster;
        this.peers = peers;
        this.network = network;
        var _ = scheduler.scheduleWithFixedDelay(
                this::check, CHECK_INTERVAL_SECONDS, CHECK_INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    /// Reports `detail` at once, and starts to probe the named nodes periodically.
    public synchronized void waitFor(String detail, List<String> names) {
        Waiting next = new Waiting(detail, names);
        // Repeating the same wait would drop the reasons that the probes have added to the report.
        if (!next.equals(currentWait)) {
            currentWait = next;
            listener.accept(detail);
        }
    }

    /// Stops the reports until the next [#waitFor].
    public synchronized void pause() {
        currentWait = null;
    }

    private synchronized @Nullable Waiting current() {
        return currentWait;
    }

    private void check() {
        Waiting probedWait = current();
        if (probedWait != null && !probedWait.names.isEmpty()) {
            String reasons = probedWait.names.stream()
                    .limit(PROBED_NODES_MAX)
                    .flatMap(name -> cluster.addressOf(name).stream())
                    .map(this::diagnose)
                    .collect(Collectors.joining("; "));
            reportReasons(probedWait, reasons);
        }
    }

    /// Returns why an awaited node does not reply, and what the operator should check. Blocks.
    private String diagnose(NodeAddress node) {
        String mismatch = peers.mismatchOf(node.name());
        if (mismatch != null) {
            return mismatch;
        }
        List<InetAddress> addresses = network.addressesOf(node.host());
        if (addresses.isEmpty()) {
            return "the host name " + node.host() + " (" + node + ") cannot be resolved: correct the name, or add it"
                    + " to DNS or /etc/hosts";
        }
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(addresses.getFirst(), node.port()), CONNECT_TIMEOUT_MILLIS);
            return "a process is listening at " + node.target() + ", but has not replied: check its log";
        } catch (ConnectException refused) {
            return "nothing is listening at " + node.target() + ": start " + node.name()
                    + ", or check its murmur.node.bind";
        } catch (SocketTimeoutException timeout) {
            return "the connection to " + node.target() + " timed out: the machine is off, or a firewall blocks it";
        } catch (IOException failed) {
            return node.target() + " cannot be reached: " + failed.getMessage();
        }
    }

    private synchronized void reportReasons(Waiting probedWait, String reasons) {
        // Probing takes time. Drop the result if the node has since begun to wait for something else.
        if (probedWait.equals(currentWait)) {
            listener.accept(probedWait.detail + ". " + reasons);
        }
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}
