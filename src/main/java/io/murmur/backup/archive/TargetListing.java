package io.murmur.backup.archive;

import io.murmur.backup.archive.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The facts about a target from which an [Inventory] is computed. Reading them lists all files, but opens only the
/// manifests, the notes, and one file of each [chain][Chains].
///
/// @param backups the manifests that can be read, oldest first
/// @param unreadable the other manifests, by the name of their backup
/// @param segments the files with changes, by cluster
/// @param visibleDamage the chunks that a backup lacks, and the files that are too short for a header
/// @param notedDamage the files that an earlier command has found damaged
record TargetListing(
        FeedFiles feeds,
        List<Manifest> backups,
        SortedMap<String, DamagedFile> unreadable,
        Map<String, List<FeedSegment>> segments,
        Map<String, List<Chains.Chain>> chains,
        Map<String, SortedMap<String, List<Period>>> followed,
        List<TargetNotes.Released> released,
        Map<String, DamagedFile> visibleDamage,
        Map<String, DamagedFile> notedDamage) {

    /// Other commands may run meanwhile, so the order matters. A follower notes a period after it has written its
    /// files, and a backup writes its manifest after its chunks. A prune releases a period before it deletes files.
    static TargetListing read(Archive archive, SealedFiles files) throws IOException {
        TargetNotes notes = archive.notes();
        var listing = new TargetListing(
                archive.feeds(),
                new ArrayList<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                notes.followed(),
                new ArrayList<>(),
                new TreeMap<>(),
                new TreeMap<>());
        Set<String> damageNotes = notes.damageNotes();
        listing.readManifests(archive);
        listing.listChunks(files, damageNotes);
        listing.listSegments(files, damageNotes);
        // Leave out the backups that a prune has deleted meanwhile. They would count as damaged.
        Set<String> remaining = new HashSet<>(archive.backupNames());
        listing.backups.removeIf(backup -> !remaining.contains(backup.name()));
        listing.unreadable.keySet().retainAll(remaining);
        listing.released.addAll(notes.released());
        return listing;
    }

    private void readManifests(Archive archive) throws IOException {
        for (String name : archive.backupNames()) {
            try {
                backups.add(archive.manifest(name));
            } catch (DamagedFile damaged) {
                unreadable.put(name, damaged);
            }
        }
    }

    private void listChunks(SealedFiles files, Set<String> damageNotes) throws IOException {
        Set<String> missing =
                backups.stream().flatMap(Manifest::chunkFiles).collect(Collectors.toCollection(HashSet::new));
        files.store().list(SealedFiles.CHUNK_PREFIX, file -> {
            if (missing.remove(file.name())) {
                check(file, files, damageNotes);
            }
        });
        missing.forEach(name -> visibleDamage.put(name, files.damaged(name, "is missing")));
    }

    private void listSegments(SealedFiles files, Set<String> damageNotes) throws IOException {
        files.store().list(FeedFiles.PREFIX, file -> {
            FeedSegment segment = feeds.parse(file.name(), file.bytes());
            if (segment != null) {
                segments.computeIfAbsent(segment.clusterId(), _ -> new ArrayList<>())
                        .add(segment);
                check(file, files, damageNotes);
            }
        });
        for (Map.Entry<String, List<FeedSegment>> cluster : segments.entrySet()) {
            chains.put(cluster.getKey(), Chains.read(cluster.getValue()));
        }
    }

    private void check(Store.FileInfo file, SealedFiles files, Set<String> damageNotes) {
        if (file.bytes() < SealedFiles.HEADER_BYTES) {
            visibleDamage.put(file.name(), files.damaged(file.name(), "is truncated"));
        } else if (!damageNotes.isEmpty() && damageNotes.contains(TargetNotes.damageNoteOf(file))) {
            notedDamage.put(file.name(), files.damaged(file.name(), "could not be read by an earlier command"));
        }
    }
}
