package io.murmur.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.backup.archive.store.DirectoryStore;
import io.murmur.backup.changes.Moment;
import io.murmur.backup.changes.MomentSearch;
import io.murmur.backup.changes.RestorePoint;
import io.murmur.backup.changes.Scratch;
import io.murmur.backup.changes.TargetCheck;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.stream.Effect;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.machine.Key;
import io.murmur.resp.Request;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads chains of version 0.7.0 whose names promise more than their files have.
final class ChainsTest {

    private static final long CUT = 1_767_225_600_000L;
    private static final String STREAM = "__changes__";

    @TempDir
    Path directory;

    private Archive archive;
    private String chain;

    /// Writes a backup, a round of one piece, a round of two, another round of one, and an idle round.
    @BeforeEach
    void writeChain() throws IOException {
        archive = Archive.open(new DirectoryStore(directory.resolve("target")), null, true);
        try (BackupWriter writer = archive.beginBackup("cluster")) {
            var cut = new FeedPosition("default", STREAM, position(0), CUT, List.of());
            var namespace = new ClusterState.Namespace("default", "raft", List.of("default"));
            var state = new ClusterState(Instant.ofEpochMilli(CUT), List.of(namespace), List.of(), List.of(), Map.of());
            chain = writer.commit(state.withFeeds(List.of(cut), ClusterState.Origin.UNKNOWN))
                    .name();
        }
        write(name(-1, 100, 0, 99), 0, 1, 99);
        write(name(100, 200, 0, 99), 1, 2, 99);
        write(name(100, 200, 1, 199), 2, 3, 199);
        write(name(200, 300, 0, 299), 3, 4, 299);
        write(name(300, 400, 0, 399), 4, 4, 399);
    }

    private static String position(int index) {
        return CUT + "-" + index;
    }

    private String name(long since, long read, int piece, long complete) {
        return "changes/cluster/" + chain + "/" + (CUT + since) + "-" + (CUT + read) + "-" + piece + "-"
                + (CUT + complete);
    }

    /// Writes a page with the entry `to`, unless that equals `from`.
    private void write(String name, int from, int to, long complete) throws IOException {
        BytesWriter out = new BytesWriter(0).varint(1);
        List.of(STREAM, position(from), position(to)).forEach(text -> ManifestFormat.text(out, text));
        out.i64(CUT + complete).varint(to - from);
        if (to > from) {
            var effect = new Effect(Key.of("list"), Cause.WRITE, Request.ofWords("RPUSH", "list", to), null);
            ManifestFormat.text(out, position(to)).bytes(new FeedEntry(effect, CUT + 60L * to, "", false).toStored());
        }
        new SealedFiles(new DirectoryStore(directory.resolve("target")), null).write(name, out.toByteArray());
    }

    private void delete(String name) throws IOException {
        Files.delete(directory.resolve("target").resolve(name));
    }

    private RestorePoint.Source restoreLatest(Inventory inventory, boolean acceptsLoss) throws Exception {
        var wanted = new MomentSearch.Wanted(
                "cluster", null, new Moment.Latest(), all -> all, Key.ALL_DATABASES, acceptsLoss, ZoneOffset.UTC);
        try (Scratch scratch = new Scratch(directory)) {
            RestorePoint point = new MomentSearch(archive, inventory, wanted, null, scratch).find();
            return Objects.requireNonNull(point.sources().get("default"));
        }
    }

    @Test
    void restoresWhileTheOldFollowerReplacesItsIdleFile() throws Exception {
        Inventory inventory = archive.survey();
        write(name(300, 500, 0, 499), 4, 4, 499);
        delete(name(300, 400, 0, 399));

        RestorePoint.Source source = restoreLatest(inventory, false);

        assertEquals(List.of(CUT + 399, 4L), List.of(source.millis(), source.changes()));
    }

    @Test
    void noticesThatTheLastPieceOfARoundIsMissing() throws Exception {
        delete(name(100, 200, 1, 199));

        TargetCheck check = new TargetCheck(archive, archive.survey());
        check.readLatest("cluster");

        assertEquals(
                List.of(new Period(CUT, CUT + 99)),
                check.inventory().cluster("cluster").timeline("default").periods());
        CommandFailed refused = assertThrows(CommandFailed.class, () -> restoreLatest(archive.survey(), false));
        assertEquals(ExitCode.REFUSED, refused.exitCode());
        RestorePoint.Source rest = restoreLatest(archive.survey(), true);
        assertEquals(List.of(CUT + 99, 1L), List.of(rest.millis(), rest.changes()));
    }
}
