package io.murmur.backup.export;

import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.load.LibraryLoader;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads all keys of a running cluster, one namespace after the other, for a backup or an export. The result includes
/// every write that was acknowledged before [#read] was called. For a backup, it also reads the *fences*: the highest
/// fencing token that each key has seen.
///
/// [CutReader] reads `raft` namespaces, and [PagedReader] reads all other namespaces, except that [ReplyReader] reads
/// the `paxos` keys of a backup. Not thread-safe.
public final class ClusterReader implements AutoCloseable {

    private static final int CUT_ATTEMPTS_MAX = 10;
    private static final long BACKOFF_STEP_MILLIS = 1_000;

    private final TargetCluster cluster;
    private final TargetSession session;
    private final BackupCalls calls;
    private final ReadThrottle throttle;
    private final Layout layout;
    private final Set<String> skippedNames = new LinkedHashSet<>();
    private final Map<String, Long> lastTokens = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final NodeReports reports;
    private final List<FeedPosition> feeds = new ArrayList<>();

    /// The reader for fences; null if only keys are read.
    private @Nullable FenceReader fenceReader;

    public ClusterReader(TargetCluster cluster, ReadThrottle throttle) throws CommandFailed, InterruptedException {
        this.cluster = cluster;
        this.session = cluster.session();
        this.calls = new BackupCalls(session);
        this.throttle = throttle;
        this.reports = new NodeReports(cluster);
        this.layout = Layout.parse(calls.send("LAYOUT"));
    }

    public Layout layout() {
        return layout;
    }

    /// Makes [#read] leave out the keys and fences of namespaces.
    ///
    /// @throws CommandFailed if the cluster lacks one of them, or if no namespace remains
    public void skip(List<String> names) throws CommandFailed {
        List<String> allNames =
                layout.namespaces().stream().map(Layout.Namespace::name).toList();
        for (String name : names) {
            if (!allNames.contains(name)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "the cluster has no namespace " + name + ", only " + String.join(", ", allNames));
            }
            if (skippedNames.add(name)) {
                warnings.add("The namespace " + name + " was left out.");
            }
        }
        if (skippedNames.containsAll(allNames)) {
            throw new CommandFailed(ExitCode.USAGE, "--skip-namespace leaves out all namespaces of the cluster");
        }
    }

    /// Announces a `backup` or an `export` for the audit log.
    public void announce(String task) throws CommandFailed, InterruptedException {
        session.announce(
                task, skippedNames.isEmpty() ? "all namespaces" : "without " + String.join(", ", skippedNames));
    }

    public boolean isSkipped(Layout.Namespace namespace) {
        return skippedNames.contains(namespace.name());
    }

    /// Returns the highest fencing token of each namespace. If fences were not read, only the `raft` namespaces that
    /// were read have an entry.
    public Map<String, Long> fencingTokens() {
        return Map.copyOf(lastTokens);
    }

    /// Returns warnings for the user about the data that was read.
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /// Reads all keys into `sink`, all fences into `fenceSink`, and the replies of `KV.ONCE` into `replySink`. Only
    /// `sink` is rewound, so the others must discard the earlier attempt when a part is started again.
    public void read(KeySink sink, KeySink fenceSink, KeySink replySink)
            throws IOException, CommandFailed, InterruptedException {
        ReplyReader replyReader = new ReplyReader(calls, throttle, replySink);
        if (layout.supportsFenceBackups()) {
            fenceReader = new FenceReader(calls, throttle, fenceSink, replyReader);
        } else if (layout.namespaces().stream()
                .anyMatch(namespace -> !namespace.groups().isEmpty())) {
            warnings.add("This backup has no fences, because a member of the cluster runs an earlier release.");
        }
        read(sink);
        if (!replyReader.isComplete()) {
            warnings.add("This backup lacks replies of KV.ONCE, because a member runs an earlier release.");
        }
    }

    /// Reads all keys into `sink`.
    public void read(KeySink sink) throws IOException, CommandFailed, InterruptedException {
        try {
            readAll(sink);
        } catch (CommandFailed failed) {
            // A move of keys deletes the groups that are being read, which is the better explanation.
            if (session.sendWithoutRetry(List.of(new TargetCommand(0, Resp.request("KV.BACKUP", "LAYOUT"))))
                            .getFirst()
                    instanceof Reply.Array current) {
                requireSameNamespaces(Layout.parse(current));
            }
            throw failed;
        }
        requireSameNamespaces(currentLayout());
    }

    private void readAll(KeySink sink) throws IOException, CommandFailed, InterruptedException {
        // Drain all namespaces before reading any: wait until their acknowledged transactions are applied. If this
        // happened later, the wait would include transactions that started during the backup, and a failed
        // coordinator could block it.
        for (Layout.Namespace namespace : layout.namespaces()) {
            if (namespace.isRaft() && !isSkipped(namespace)) {
                new CutReader(calls, namespace, namespace.groups(), throttle).drain();
            }
        }
        IncompleteKeyDetector detector = new IncompleteKeyDetector(sink);
        for (Layout.Namespace namespace : layout.namespaces()) {
            if (isSkipped(namespace)) {
                readTokenCounter(namespace);
            } else if (namespace.isRaft()) {
                readRaft(namespace, detector);
            } else {
                readPaged(namespace, detector, null);
            }
        }
        Optional.ofNullable(detector.warning()).ifPresent(warnings::add);
        if (fenceReader != null) {
            refreshTokenCounters(fenceReader);
        }
    }

    /// If a plan has changed the namespaces during the read, keys may have been missed.
    private void requireSameNamespaces(Layout current) throws CommandFailed {
        if (!current.hasSameNamespaces(layout)) {
            throw new CommandFailed(
                    ExitCode.FAILURE, "a plan has changed the namespaces meanwhile; run the command again");
        }
    }

    /// Like [#read(KeySink, KeySink, KeySink)] for one namespace. No replica of a leaderless key is left out.
    ///
    /// @param givesWay whether `sink` slows down for the sake of clients, which allows several requests at once
    public void readNamespace(
            Layout.Namespace namespace, boolean givesWay, KeySink sink, KeySink fenceSink, KeySink replySink)
            throws IOException, CommandFailed, InterruptedException {
        fenceReader = new FenceReader(calls, throttle, fenceSink, new ReplyReader(calls, throttle, replySink));
        if (namespace.isRaft()) {
            readRaft(namespace, sink);
        } else {
            try (MoveReads move = new MoveReads(cluster, givesWay)) {
                readPaged(namespace, sink, move);
            }
        }
    }

    /// Returns the last fencing token that a namespace has issued so far.
    public long lastToken(Layout.Namespace namespace) throws IOException, CommandFailed, InterruptedException {
        return Objects.requireNonNull(fenceReader).lastToken(namespace);
    }

    /// Reads the token counter of a namespace that is left out. Its locks may have protected data outside the cluster,
    /// so a restored cluster must issue higher tokens.
    private void readTokenCounter(Layout.Namespace namespace) throws IOException, CommandFailed, InterruptedException {
        if (fenceReader != null && !namespace.groups().isEmpty()) {
            lastTokens.put(namespace.name(), fenceReader.lastToken(namespace));
        }
    }

    /// Reads the token counters again while all of them are below the highest fence.
    ///
    /// A lock can protect keys in a group that is read after the lock's own group. The fences of those keys can
    /// then exceed all counters in the backup. After a restore into a cluster whose clock is behind, such fences
    /// would lock out every client.
    private void refreshTokenCounters(FenceReader reader) throws IOException, CommandFailed, InterruptedException {
        for (Layout.Namespace namespace : layout.namespaces()) {
            if (!namespace.groups().isEmpty()
                    && lastTokens.values().stream().allMatch(token -> token < reader.highestFence())) {
                lastTokens.merge(namespace.name(), reader.lastToken(namespace), Math::max);
            }
        }
    }

    private void readPaged(Layout.Namespace namespace, KeySink sink, @Nullable MoveReads move)
            throws IOException, CommandFailed, InterruptedException {
        PagedReader reader = new PagedReader(calls, layout, namespace, throttle, move != null);
        FenceReader paxosFences = namespace.groups().isEmpty() ? null : fenceReader;
        if (paxosFences == null || !paxosFences.replyReader().readPaxos(namespace, sink)) {
            if (move == null) {
                reader.read(sink);
            } else {
                new InterleavedReader(reader, namespace.name(), move, throttle).read(sink);
            }
        }
        if (paxosFences != null) {
            lastTokens.put(namespace.name(), paxosFences.readPaxosFences(namespace));
        }
        if (reader.hasMissedReplicas()) {
            warnings.add("Not all replicas of namespace " + namespace.name()
                    + " were reachable. Writes and deletes that only those replicas have are missing.");
        }
    }

    /// Reads a `raft` namespace as consistent cuts, which contain each transaction completely or not at all. If the
    /// namespace has no transactions across groups, each group gets its own cut, so that a change of leader causes
    /// only that group to be read again.
    private void readRaft(Layout.Namespace namespace, KeySink sink)
            throws IOException, CommandFailed, InterruptedException {
        List<List<Long>> cuts = namespace.setting("commit").equals(CommitProtocol.OFF.settingName())
                ? namespace.groups().stream().map(List::of).toList()
                : List.of(namespace.groups());
        for (List<Long> groups : cuts) {
            lastTokens.merge(namespace.name(), readCut(namespace, groups, sink), Math::max);
        }
        // A feed that is being switched on or off has positions in only some groups.
        Predicate<FeedPosition> isOwn = feed -> feed.namespace().equals(namespace.name());
        if (feeds.stream().filter(isOwn).count() < namespace.groups().size()) {
            feeds.removeIf(isOwn);
        }
    }

    /// Returns where the change feeds were cut. Call this after reading.
    public List<FeedPosition> feeds() {
        return List.copyOf(feeds);
    }

    public TargetSession session() {
        return session;
    }

    /// Asks for the layout again. A plan may have changed it, or another cluster may now have the same address.
    public Layout currentLayout() throws CommandFailed, InterruptedException {
        return Layout.parse(calls.send("LAYOUT"));
    }

    /// Tells the nodes which period a continuous backup can restore. Returns at once; [#close] waits for the report.
    public void reportRestorable(long fromMillis, long untilMillis) {
        reports.send("COVERS", fromMillis, untilMillis);
    }

    /// Tells the nodes when the last successful rehearsal ended. Returns at once; [#close] waits for the report.
    public void reportRehearsal(long finishedAtMillis) {
        reports.send("REHEARSED", finishedAtMillis);
    }

    /// Reads a consistent cut of the groups, and starts over if the cut is lost. Returns the last fencing token
    /// that the groups have issued.
    private long readCut(Layout.Namespace namespace, List<Long> groups, KeySink sink)
            throws IOException, CommandFailed, InterruptedException {
        sink.mark();
        for (int cuts = 0; cuts < CUT_ATTEMPTS_MAX; cuts++) {
            try {
                CutReader reader = new CutReader(calls, namespace, groups, throttle);
                long lastToken = reader.read(sink, fenceReader);
                feeds.addAll(reader.positions());
                return lastToken;
            } catch (BackupCalls.CutLost lost) {
                sink.rewind();
                // Back off, because leaders often change in bursts, for example during a restart or a plan.
                Pause.millis(cuts * BACKOFF_STEP_MILLIS);
            }
        }
        throw new CommandFailed(
                ExitCode.FAILURE,
                "the leaders of namespace " + namespace.name() + " have changed or stalled " + CUT_ATTEMPTS_MAX
                        + " times while it was read; check murmur status, and run the command again");
    }

    /// Returns the users in the format of `ACL LIST`.
    public List<String> users() throws CommandFailed, InterruptedException {
        return Resp.elements(session.sendOrThrow(0, "ACL", "LIST")).stream()
                .map(Resp::text)
                .toList();
    }

    /// Returns the sources of the scripts that were loaded with `SCRIPT LOAD`, with one character for each byte.
    /// All groups of a namespace store the same scripts, so only the first group is asked.
    public List<String> scripts() throws CommandFailed, InterruptedException {
        Set<String> sources = new LinkedHashSet<>();
        for (Layout.Namespace namespace : layout.namespaces()) {
            if (!namespace.groups().isEmpty()) {
                Resp.elements(calls.send("SCRIPTS", namespace.groups().getFirst()))
                        .forEach(script ->
                                sources.add(new String(BackupCalls.bytesOf(script), StandardCharsets.ISO_8859_1)));
            }
        }
        return List.copyOf(sources);
    }

    /// Returns the sources of the libraries of functions.
    public List<Value> libraries() throws CommandFailed, InterruptedException {
        return List.copyOf(LibraryLoader.sourcesIn(calls.listLibraries()).values());
    }

    /// Notifies each reachable node that a backup is complete.
    public void reportBackup() {
        for (TargetSession node : cluster.sessionPerNode()) {
            try (node) {
                var _ = new BackupCalls(node).sendOnce("DONE");
            } catch (CommandFailed refused) {
                warnings.add("A node could not be notified of this backup: " + refused.getMessage());
            }
        }
    }

    @Override
    public void close() {
        session.close();
        reports.close();
    }
}
