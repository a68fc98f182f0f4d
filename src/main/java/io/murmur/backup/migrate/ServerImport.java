package io.murmur.backup.migrate;

import io.murmur.backup.migrate.follow.ClientWrites;
import io.murmur.backup.migrate.follow.Comparison;
import io.murmur.backup.migrate.follow.CutOver;
import io.murmur.backup.migrate.follow.Destination;
import io.murmur.backup.migrate.follow.Follower;
import io.murmur.backup.migrate.follow.LibraryFollower;
import io.murmur.backup.migrate.follow.WriteStop;
import io.murmur.backup.migrate.source.FailoverCheck;
import io.murmur.backup.migrate.source.KeySource;
import io.murmur.backup.migrate.source.ReplicationLink;
import io.murmur.backup.migrate.source.Snapshot;
import io.murmur.backup.migrate.source.SourceKeys;
import io.murmur.backup.migrate.source.SourceServer;
import io.murmur.backup.migrate.source.SourceServers;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Imports from a running Redis. If Redis allows `PSYNC`, the import acts as a replica and follows changes until the
/// *cut-over*, at which the cluster takes over from Redis. Otherwise it copies the keys once with `SCAN` and `DUMP`.
/// In both cases, it finally compares the cluster with Redis.
final class ServerImport implements AutoCloseable {

    private static final long POLL_MILLIS = 20;

    private final SourceServers sourceServers;
    private final KeyImport keyImport;
    private final ImportSettings settings;
    private final ImportOutput output;
    private final Destination destination;
    private final ClientWrites clientWrites = new ClientWrites();
    private final List<ReplicationLink> links = new ArrayList<>();

    ServerImport(SourceServers sourceServers, KeyImport keyImport, ImportSettings settings, ImportOutput output) {
        this.sourceServers = sourceServers;
        this.keyImport = keyImport;
        this.settings = settings;
        this.output = output;
        this.destination = keyImport.destination();
    }

    void run(CutOverSignal signal) throws CommandFailed, InterruptedException, IOException {
        if (settings.cutOver().stopsWrites() || !keyImport.isTargetEmpty()) {
            WriteStop.requireNoEarlierStop(sourceServers.all());
        }
        if (!keyImport.isTargetEmpty() && !settings.replaces()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the cluster has keys, which changes in Redis could overwrite; empty it, or add --replace");
        }
        // The constructor only checks that writes can be stopped. They are stopped at the cut-over.
        WriteStop writeStop = settings.cutOver().stopsWrites() ? new WriteStop(sourceServers.all()) : null;
        if (!keyImport.isTargetEmpty() && !settings.isDryRun()) {
            destination.recordPreexistingKeys();
        }
        long startNanos = System.nanoTime();
        String refusal = settings.usesScan() ? null : startLinks();
        if (refusal != null) {
            closeLinks();
            output.printLine(refusal);
            if (settings.cutOver().isCustomized()) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "there is no cut-over without PSYNC; allow it, or stop the clients that write and use --scan");
            }
        }
        if (links.isEmpty()) {
            copyWithScan();
        } else {
            replicate(signal, writeStop, startNanos);
        }
    }

    /// Starts to replicate from every server. Returns null on success, or a message that names the server that
    /// rejected `PSYNC`.
    private @Nullable String startLinks() throws IOException, CommandFailed, InterruptedException {
        Path spool =
                Objects.requireNonNullElse(settings.spoolDirectory(), Path.of(System.getProperty("java.io.tmpdir")));
        for (SourceServer server : sourceServers.all()) {
            output.printLine("Asking " + server + " for a snapshot.");
            links.add(new ReplicationLink(server, spool));
            String refusal = links.getLast().start();
            if (refusal != null) {
                return server + " refuses PSYNC: " + refusal;
            }
            // Following changes requires the offset. Query it now, so that a missing permission shows before any key
            // is loaded.
            server.offset();
        }
        return null;
    }

    private static KeySource concat(List<? extends KeySource> sources) {
        return sink -> {
            for (KeySource source : sources) {
                source.forEach(sink);
            }
        };
    }

    private void copyWithScan() throws CommandFailed, InterruptedException {
        output.printLine("Copying with SCAN and DUMP. Changes are not followed, so no client should write to Redis.");
        List<SourceKeys> sources = new ArrayList<>();
        for (SourceServer server : sourceServers.all()) {
            sources.add(new SourceKeys(server, keyImport.cluster()::nowMillis));
            // A server that does not know the command has no functions.
            if (server.listLibraries() instanceof Reply.Failure failure
                    && !failure.message().startsWith("unknown command")) {
                output.printLine("If " + server + " has functions, they are left out: " + failure.text());
            }
        }
        keyImport.survey(sourceServers.toString(), concat(sources));
        if (keyImport.mayLoad()) {
            keyImport.load(concat(sources), (_, _) -> {});
            clientWrites.listen(keyImport.cluster());
            clientWrites.startRecording();
            requireEqual(compare(newLibraryFollower().compare()));
            sourceServers.requireSameSlots();
            sourceServers.requireUpToDate();
        }
    }

    /// Loads the snapshots, follows the changes until the user gives the signal, cuts over, and compares the keys.
    private void replicate(CutOverSignal signal, @Nullable WriteStop writeStop, long startNanos)
            throws CommandFailed, InterruptedException, IOException {
        FailoverCheck failoverCheck = new FailoverCheck(sourceServers);
        List<Snapshot> snapshots = awaitSnapshots();
        keyImport.survey(sourceServers.toString(), concat(snapshots));
        if (!keyImport.mayLoad()) {
            return;
        }
        keyImport.load(concat(snapshots), destination::trackKey);
        LibraryFollower libraries = newLibraryFollower();
        List<Follower> followers = new ArrayList<>();
        for (int i = 0; i < links.size(); i++) {
            links.get(i).dropSnapshot();
            followers.add(new Follower(
                    links.get(i), snapshots.get(i).streamDatabase(), destination, libraries, links.size() == 1));
        }
        CutOver cutOver = new CutOver(followers, startNanos, output.progress(), output::printLine);
        // With a condition that is always true, this returns as soon as the cluster has caught up.
        cutOver.followUntil(() -> true);
        output.printLine("The cluster has caught up with Redis, and follows its changes." + signal.prompt());
        cutOver.followUntil(signal::isRequested);
        failoverCheck.requireNoFailover();
        clientWrites.listen(keyImport.cluster());
        // Catch up again, because the checks and the subscription took time. This keeps the cut-over short.
        cutOver.followUntil(() -> true);
        long cutOverStartNanos = System.nanoTime();
        cutOver.finish(writeStop, failoverCheck);
        // The libraries are compared before the clients move, because those may load new versions at once.
        LibraryFollower.Result comparedLibraries = libraries.compare();
        clientWrites.startRecording();
        output.cutOver(cutOver.changes(), cutOverStartNanos, destination.skipped());
        Comparison.Result result = compare(comparedLibraries);
        failoverCheck.requireNoFailover();
        long lateWrites = cutOver.lateWrites();
        if (lateWrites > 0) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "Redis has accepted " + lateWrites + (lateWrites == 1 ? " write" : " writes")
                            + " after the cut-over, which the cluster does not have");
        }
        requireEqual(result);
        if (writeStop == null) {
            output.printLine(
                    "Redis still accepts writes, and the cluster does not get them. Check that no client uses Redis.");
        } else {
            writeStop.requireInForce();
        }
    }

    private List<Snapshot> awaitSnapshots() throws CommandFailed, InterruptedException {
        while (!links.stream().allMatch(ReplicationLink::hasSnapshot)) {
            for (ReplicationLink link : links) {
                link.requireAlive();
            }
            long bytes =
                    links.stream().mapToLong(ReplicationLink::snapshotBytes).sum();
            output.progress().show(() -> String.format(Locale.ROOT, "Receiving the snapshot: %,d bytes", bytes));
            Pause.millis(POLL_MILLIS);
        }
        return links.stream().map(ReplicationLink::snapshot).toList();
    }

    private LibraryFollower newLibraryFollower() {
        return new LibraryFollower(sourceServers, destination, keyImport.libraries(), settings.replaces());
    }

    private Comparison.Result compare(LibraryFollower.Result libraries) throws CommandFailed, InterruptedException {
        Comparison.Result result =
                new Comparison(destination, clientWrites, output.progress()).run(sourceServers, libraries);
        output.printComparison(result);
        return result;
    }

    private static void requireEqual(Comparison.Result result) throws CommandFailed {
        if (!result.differences().isEmpty()) {
            throw new CommandFailed(ExitCode.FAILURE, "the keys above differ between Redis and the cluster");
        }
    }

    private void closeLinks() throws IOException {
        while (!links.isEmpty()) {
            links.removeLast().close();
        }
    }

    @Override
    public void close() throws IOException {
        clientWrites.close();
        destination.close();
        closeLinks();
    }
}
