package io.murmur.messaging.monitor;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Implements `MONITOR` on one node. Thread-safe, and no method blocks.
///
/// The node has two roles:
///
/// - It passes the lines of its own commands to its readers, and to the nodes that have recently probed it ([Feed]).
/// - While it has a reader for all nodes, it probes all other members at each tick, and passes on their lines
///   ([Source]). A node that restarts or joins is therefore included without any state on disk.
public final class Monitors {

    private static final Logger LOG = LoggerFactory.getLogger(Monitors.class);

    /// The command name of the lines that report missing lines.
    static final String NOTICE = "KV.MONITOR";

    /// The client of a notice. It has a port, because the parsers of libraries expect one.
    private static final String NOTICE_CLIENT = "murmur:0";

    static final int TICK_MILLIS = 100;

    /// The time for which a feed collects lines for one message.
    private static final int FLUSH_MILLIS = 1;

    /// The maximum number of readers, each of which adds to the cost of every command.
    static final int READERS_MAX = 32;

    /// The services that monitoring needs from its node. Called on any thread, possibly under the lock of [Monitors].
    public interface Host {

        /// Sends a message, which may be lost.
        void send(NodeId to, byte[] message);

        /// Returns whether all members understand the messages.
        boolean isSupportedByAll();

        Instant now();

        /// Runs a task later, on a thread that commands cannot keep busy.
        void schedule(Runnable task, long delayMillis);
    }

    private final Host host;
    private final List<MonitorReader> readers = new ArrayList<>();
    private final Map<NodeId, Feed> feeds = new TreeMap<>();
    /// The other members. Empty unless a reader shows all nodes.
    private final Map<NodeId, Source> sources = new TreeMap<>();
    private Map<NodeId, String> memberNames = Map.of();
    /// Completes when no source is awaited.
    private CompletableFuture<Boolean> connected = CompletableFuture.completedFuture(true);
    private volatile boolean isActive;
    private long lastFeedId;
    private boolean isTickDue;
    private boolean isFlushDue;

    /// @param boot a random number that identifies this process
    public Monitors(long boot, Host host) {
        this.lastFeedId = boot;
        this.host = host;
    }

    /// Returns whether a client of any node wants the commands of this node. Reads one field, and takes no lock.
    public boolean isActive() {
        return isActive;
    }

    /// Returns whether a reader can get the commands of the other nodes.
    public boolean canShowAllNodes() {
        return host.isSupportedByAll();
    }

    /// Sets the names of the other members. Called at startup and for each epoch.
    public synchronized void updateMembers(Map<NodeId, String> names) {
        memberNames = new TreeMap<>(names);
        for (NodeId node : List.copyOf(sources.keySet())) {
            if (!names.containsKey(node)) {
                showNotice(Objects.requireNonNull(sources.remove(node)).notice("left"));
            }
        }
        if (showsAllNodes()) {
            memberNames.forEach((node, name) -> sources.putIfAbsent(node, new Source(name, true)));
        }
    }

    // Commands.

    /// Returns an empty builder for [#show]. Its lines get the current time.
    public MonitorLines newLines() {
        return new MonitorLines(host.now());
    }

    /// Shows commands of this node. No other line comes between them.
    public void show(MonitorLines lines) {
        show(lines.toByteArray(), lines.count());
    }

    /// Shows a command that a script executes on this node.
    public void showScriptCommand(int database, Request request) {
        if (isActive) {
            show(newLines().add(database, "lua", request));
        }
    }

    private synchronized void show(byte[] text, int count) {
        readers.forEach(reader -> reader.add(text));
        feeds.values().forEach(feed -> feed.add(text, count));
        if (!isFlushDue && !feeds.isEmpty()) {
            isFlushDue = true;
            host.schedule(this::flush, FLUSH_MILLIS);
        }
    }

    private synchronized void flush() {
        isFlushDue = false;
        feeds.values().forEach(Feed::flush);
    }

    // Readers.

    /// Adds a reader.
    ///
    /// @param allNodes whether it also gets the commands of the other nodes, which needs [#canShowAllNodes]
    /// @param wake asks the connection to take lines. May be called from any thread, and must not block
    /// @throws CommandError if the node has too many readers
    public synchronized MonitorReader add(boolean allNodes, Runnable wake) {
        if (readers.size() >= READERS_MAX) {
            throw new CommandError("this node already has " + READERS_MAX + " clients in MONITOR, which is the limit");
        }
        MonitorReader reader = new MonitorReader(this, allNodes, wake);
        if (allNodes && showsAllNodes()) {
            sources.values().forEach(source -> source.reportIfSilent(notice -> reader.add(encodeNotice(notice))));
        } else if (allNodes) {
            memberNames.forEach((node, name) -> sources.put(node, new Source(name, false)));
            connected = new CompletableFuture<>();
            probe();
            completeIfConnected();
        }
        readers.add(reader);
        updateActivity();
        return reader;
    }

    /// Returns a future that completes when each other member has begun to send its lines, or was reported as silent.
    public synchronized CompletionStage<?> whenConnected() {
        return connected;
    }

    synchronized void remove(MonitorReader reader) {
        readers.remove(reader);
        if (!showsAllNodes()) {
            sources.clear();
            completeIfConnected();
        }
        updateActivity();
    }

    private boolean showsAllNodes() {
        return readers.stream().anyMatch(MonitorReader::showsAllNodes);
    }

    private void completeIfConnected() {
        CompletableFuture<Boolean> future = connected;
        if (!future.isDone() && sources.values().stream().noneMatch(Source::isAwaited)) {
            // Complete the future on another thread, so that no client code runs under this lock.
            host.schedule(() -> future.complete(true), 0);
        }
    }

    // Other nodes.

    /// Handles a message that another node has passed to [Host#send].
    public synchronized void receive(NodeId from, byte[] bytes) {
        MonitorMessage message;
        try {
            message = MonitorMessage.decode(bytes);
        } catch (MalformedBytes malformed) {
            // The next message reveals the gap to the readers.
            LOG.info("Dropped lines of MONITOR from node {}: {}", from, malformed.getMessage());
            return;
        }
        switch (message) {
            case MonitorMessage.Probe() -> onProbe(from);
            case MonitorMessage.Lines lines -> onLines(from, lines);
        }
    }

    private void onProbe(NodeId from) {
        Feed feed = feeds.computeIfAbsent(from, _ -> new Feed(++lastFeedId, reply -> host.send(from, reply.encode())));
        // Commands must be shown before the reply says so.
        updateActivity();
        feed.onProbe();
    }

    private void onLines(NodeId from, MonitorMessage.Lines lines) {
        Source source = sources.get(from);
        if (source != null && source.accept(lines, this::showNotice) && lines.count() > 0) {
            showFromOtherNode(lines.text().bytes());
        }
        completeIfConnected();
    }

    private void showNotice(Request notice) {
        showFromOtherNode(encodeNotice(notice));
    }

    private byte[] encodeNotice(Request notice) {
        return newLines().add(0, NOTICE_CLIENT, notice).toByteArray();
    }

    private void showFromOtherNode(byte[] text) {
        readers.stream().filter(MonitorReader::showsAllNodes).forEach(reader -> reader.add(text));
    }

    private void probe() {
        byte[] probe = new MonitorMessage.Probe().encode();
        sources.keySet().forEach(node -> host.send(node, probe));
    }

    /// Updates [#isActive], and keeps the timer running while it is true.
    private void updateActivity() {
        isActive = !readers.isEmpty() || !feeds.isEmpty();
        if (isActive && !isTickDue) {
            isTickDue = true;
            host.schedule(this::tick, TICK_MILLIS);
        }
    }

    private synchronized void tick() {
        isTickDue = false;
        feeds.values().forEach(Feed::tick);
        feeds.values().removeIf(Feed::hasExpired);
        sources.values().forEach(source -> source.tick(this::showNotice));
        probe();
        completeIfConnected();
        updateActivity();
    }
}
