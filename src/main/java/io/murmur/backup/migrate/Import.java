package io.murmur.backup.migrate;

import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.migrate.source.Snapshot;
import io.murmur.backup.migrate.source.SourceServers;
import io.murmur.backup.migrate.source.SourceUrl;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// Imports the keys of an RDB file or of a running Redis into a cluster. `murmur import` calls this class.
public record Import(TargetCluster cluster, ImportSettings settings, ImportOutput output) {

    /// Imports the RDB file at `path`.
    public void fromFile(String path) throws CommandFailed, InterruptedException, IOException {
        try (TargetSession session = cluster.session()) {
            loadFile(path, new KeyImport(cluster, session, settings, output));
        }
    }

    /// Imports from a running server, and follows its changes until the cut-over.
    ///
    /// @param input standard input, where the user presses Enter to start the cut-over
    public void fromServer(SourceUrl url, InputStream input) throws CommandFailed, InterruptedException, IOException {
        try (TargetSession session = cluster.session()) {
            KeyImport keyImport = new KeyImport(cluster, session, settings, output);
            try (SourceServers sourceServers = SourceServers.find(url, output::printLine);
                    ServerImport serverImport = new ServerImport(sourceServers, keyImport, settings, output)) {
                serverImport.run(new CutOverSignal(settings.cutOver(), input));
            }
        }
    }

    private void loadFile(String path, KeyImport keyImport) throws CommandFailed, InterruptedException, IOException {
        try (FileChannel file = FileChannel.open(Path.of(path))) {
            Snapshot snapshot = new Snapshot(path, file);
            // The file is read twice. The survey only checks the keys and prints a report.
            keyImport.survey(path, snapshot);
            if (!snapshot.hasChecksum()) {
                output.printLine("The file has no checksum, so damage within its values cannot be detected.");
            }
            if (keyImport.mayLoad()) {
                keyImport.load(snapshot, (_, _) -> {});
            }
        }
    }
}
