package io.murmur.backup.archive;

import io.murmur.backup.archive.store.Store;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The collection of backups in one target, which is a directory or an S3 bucket. This class lists, reads, starts and
/// prunes backups. Commands obtain it from [ArchiveOpener].
///
/// An archive has three main kinds of files. *Chunks* hold keys and values, and are shared between backups. Each
/// backup has one *manifest*, which lists its chunks. One *descriptor* marks the target as an archive. A follower adds
/// [FeedSegment]s. [#survey] tells what all these files can restore.
public final class Archive implements AutoCloseable {

    private static final String MANIFEST_PREFIX = "backups/";
    /// Matches the name of a backup, such as `20260131T120000Z-3fa9`.
    private static final Pattern BACKUP_NAME = Pattern.compile("\\d{8}T\\d{6}Z-[0-9a-f]{4}");
    /// The names of the files that a running command writes, by their directories.
    private static final Map<String, Pattern> REMAINS = Map.of(
            SealedFiles.CHUNK_PREFIX, Pattern.compile("[0-9a-f]{2}/[0-9a-f]{64}"),
            FeedFiles.PREFIX, Pattern.compile("[^/]+/[^/]+/[0-9]{13}-[0-9]{13}-.+"),
            TargetNotes.FOLLOWED_PREFIX, Pattern.compile("[^/.]+"),
            Lease.DIRECTORY, Pattern.compile("(backup|prune)-[0-9a-f-]{36}.*"));

    private static final DateTimeFormatter NAME_TIME_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// The maximum number of manifests that a new backup reads to find the previous backup of its cluster.
    private static final int MANIFESTS_SEARCHED_MAX = 32;

    private static final Duration PRUNE_WAIT_MAX = Lease.LIFETIME.multipliedBy(2);
    private static final long POLL_MILLIS = 1000;

    private final Store store;
    private final SealedFiles files;
    private final Safeguards safeguards;
    private boolean isNew;

    /// What [#open] does with a target that has no usable descriptor.
    public enum Mode {
        /// It fails.
        EXISTING,

        /// It creates an archive, unless the target has backups or foreign files.
        CREATE,

        /// It replaces the descriptor if a backup can be read, which proves that the key is right.
        REPAIR,

        /// It does both.
        CREATE_OR_REPAIR
    }

    private Archive(Store store, @Nullable ArchiveKey key, Safeguards safeguards) {
        this.store = store;
        this.files = new SealedFiles(store, key);
        this.safeguards = safeguards;
    }

    /// Opens the archive in a store.
    ///
    /// @param key the encryption key; null if the archive is not encrypted
    /// @param create whether to create an archive if the store is empty
    public static Archive open(Store store, @Nullable ArchiveKey key, boolean create) throws IOException {
        return open(store, key, create ? Mode.CREATE : Mode.EXISTING, Safeguards.ALL);
    }

    public static Archive open(Store store, @Nullable ArchiveKey key, Mode mode, Safeguards safeguards)
            throws IOException {
        Archive archive = new Archive(store, key, safeguards);
        archive.isNew = archive.ensureDescriptor(mode);
        return archive;
    }

    /// Checks the descriptor, and returns whether it had to be written.
    public boolean ensureDescriptor(Mode mode) throws IOException {
        boolean repairs = (mode == Mode.REPAIR || mode == Mode.CREATE_OR_REPAIR)
                && safeguards.has(Safeguard.FOLLOWER_REPAIRS_TARGET);
        DamagedFile damage = null;
        try {
            if (Descriptor.existsAndIsUsable(store, files.key())) {
                return false;
            }
        } catch (DamagedFile damaged) {
            damage = damaged;
        }
        if (damage != null && !repairs) {
            throw damage;
        } else if (!backupNames().isEmpty()) {
            requireOwnKey(repairs);
        } else if (damage == null && (mode == Mode.EXISTING || mode == Mode.REPAIR)) {
            throw new MissingArchive(store.locate(""));
        } else if (damage == null && !store.isEmpty() && !hasRemains()) {
            throw new IOException(store.locate("") + " contains files that are not backups; choose an empty target");
        }
        Descriptor.create(store, files.key());
        if (repairs) {
            Descriptor.allowFeeds(store, files.key());
        }
        return true;
    }

    private void requireOwnKey(boolean repairs) throws IOException {
        if (!repairs || findNewest(_ -> true) == null) {
            throw files.damaged(
                    Descriptor.FILE_NAME,
                    "is missing. backup follow replaces it. Or make a backup to a new target with the same key, if any,"
                            + " and copy the file of the same name from there");
        }
    }

    /// Returns whether the store has files that a backup or a follower has written after the target was emptied.
    private boolean hasRemains() throws IOException {
        List<String> names = new ArrayList<>();
        for (Map.Entry<String, Pattern> kind : REMAINS.entrySet()) {
            store.list(kind.getKey(), file -> {
                if (kind.getValue()
                        .matcher(file.name().substring(kind.getKey().length()))
                        .matches()) {
                    names.add(file.name());
                }
            });
        }
        return safeguards.has(Safeguard.FOLLOWER_REPAIRS_TARGET)
                && (!names.isEmpty() || store.read(BackupWriter.PROGRESS_FILE) != null);
    }

    /// Prepares the target for the files of a follower. Earlier releases then refuse it.
    public void allowFeeds() throws IOException {
        Descriptor.allowFeeds(store, files.key());
    }

    public Safeguards safeguards() {
        return safeguards;
    }

    /// Returns whether a directory contains an archive, even one that has lost its descriptor file.
    public static boolean existsIn(Path directory) {
        return Files.exists(directory.resolve(Descriptor.FILE_NAME))
                || Files.exists(directory.resolve(SealedFiles.CHUNK_PREFIX));
    }

    /// Returns whether [#open] created this archive, because the target was empty or missing.
    public boolean isNew() {
        return isNew;
    }

    /// Returns whether the target keeps old versions of deleted files. See [Store#keepsDeletedFiles].
    public boolean keepsDeletedFiles() {
        return store.keepsDeletedFiles();
    }

    /// Returns the path or URL of the target, for use in messages.
    public String location() {
        return store.locate("");
    }

    /// Starts a backup. If a prune is running, this method first waits for it to end. No prune deletes chunks until
    /// the returned writer is closed.
    public BackupWriter beginBackup(String clusterId) throws IOException {
        Lease lease = new Lease(store, Lease.BACKUP_PREFIX);
        try {
            awaitPrunes(lease);
            lease.deleteExpired();
            return new BackupWriter(this, files, lease, clusterId);
        } catch (IOException failure) {
            lease.close();
            throw failure;
        }
    }

    /// Waits until no prune is running, or fails after [#PRUNE_WAIT_MAX].
    void awaitPrunes(Lease lease) throws IOException {
        long deadline = System.nanoTime() + PRUNE_WAIT_MAX.toNanos();
        try {
            while (lease.isAnyHeld(Lease.PRUNE_PREFIX)) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException("a prune of " + location() + " is still running; retry when it has ended");
                }
                Pause.millis(POLL_MILLIS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a prune");
        }
    }

    /// Returns the names of the complete backups, oldest first.
    public List<String> backupNames() throws IOException {
        List<String> backupNames = new ArrayList<>();
        store.list(MANIFEST_PREFIX, file -> backupNames.add(file.name().substring(MANIFEST_PREFIX.length())));
        return backupNames.stream()
                .filter(BACKUP_NAME.asMatchPredicate())
                .sorted()
                .toList();
    }

    /// Returns the backup with the given name, or the newest backup if `name` is null.
    public Manifest find(@Nullable String name) throws IOException {
        List<String> backupNames = backupNames();
        if (backupNames.isEmpty()) {
            throw new IOException(location() + " has no complete backup");
        } else if (name != null && !backupNames.contains(name)) {
            throw new IOException(
                    location() + " has no backup named " + name + "; bin/murmur backup list shows the names");
        }
        return manifest(name == null ? backupNames.getLast() : name);
    }

    /// Reads the manifest of a backup whose name came from [#backupNames].
    public Manifest manifest(String name) throws IOException {
        Manifest manifest = ManifestFormat.read(files, manifestFile(name));
        if (!manifest.name().equals(name)) {
            throw files.damaged(manifestFile(name), "has the content of another file");
        }
        return manifest;
    }

    /// Returns a reader for the keys of one namespace of a backup.
    public KeyReader read(Manifest manifest, String namespace) {
        return reader(
                manifest,
                manifest.parts().stream()
                        .filter(part -> part.namespace().equals(namespace))
                        .toList());
    }

    /// Reads all keys, fences and replies of a backup, and returns the number of keys.
    ///
    /// @throws DamagedFile for the first file that is missing or damaged
    public long verify(Manifest manifest) throws IOException {
        KeyReader reader = reader(manifest, manifest.parts());
        long keys = 0;
        while (reader.next() != null) {
            keys++;
        }
        // Fences and replies are stored like keys, so the loop has counted them too.
        return keys - (manifest.parts().stream().mapToLong(Manifest.Part::keys).sum() - manifest.keys());
    }

    private KeyReader reader(Manifest manifest, List<Manifest.Part> parts) {
        return new KeyReader(files, manifestFile(manifest.name()), parts);
    }

    public FeedFiles feeds() {
        return new FeedFiles(files);
    }

    public TargetNotes notes() {
        return new TargetNotes(files);
    }

    /// Lists the target, and returns what it can restore.
    public Inventory survey() throws IOException {
        return new Inventory(TargetListing.read(this, files), safeguards);
    }

    /// Deletes the backups that `retention` does not keep, and the files that only they need.
    public Pruning.Result prune(Retention retention) throws IOException {
        try (Lease lease = new Lease(store, Lease.PRUNE_PREFIX)) {
            return new Pruning(this, store, lease).run(retention);
        }
    }

    /// Returns the newest matching backup whose manifest is intact, or null if none is found.
    @Nullable
    Manifest findNewest(Predicate<Manifest> isWanted) throws IOException {
        for (String name :
                backupNames().reversed().stream().limit(MANIFESTS_SEARCHED_MAX).toList()) {
            try {
                Manifest manifest = manifest(name);
                if (isWanted.test(manifest)) {
                    return manifest;
                }
            } catch (DamagedFile damaged) {
                // A damaged backup must not prevent new ones.
            }
        }
        return null;
    }

    /// Returns the name for a new backup: its start time and a random suffix. Names must sort in the order of
    /// creation, so the time in the name is at least one second after that of the newest backup, even if the clock
    /// is behind.
    String newBackupName(Instant startedAt) throws IOException {
        Instant time = startedAt;
        List<String> backupNames = backupNames();
        if (!backupNames.isEmpty()) {
            Instant earliestAllowed = timeIn(backupNames.getLast()).plusSeconds(1);
            time = earliestAllowed.isAfter(time) ? earliestAllowed : time;
        }
        return NAME_TIME_FORMAT.format(time) + "-"
                + UUID.randomUUID().toString().substring(0, 4);
    }

    /// Returns the time in the name of a backup, which is about its start.
    public static Instant timeIn(String name) {
        return NAME_TIME_FORMAT.parse(name.substring(0, name.indexOf('-')), Instant::from);
    }

    public static String manifestFile(String name) {
        return MANIFEST_PREFIX + name;
    }

    @Override
    public void close() {
        store.close();
    }
}
