package io.murmur.backup.archive;

import io.murmur.backup.archive.store.DirectoryStore;
import io.murmur.backup.archive.store.Store;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The small files in which commands tell each other what they know about a target. No restore needs them, so a note
/// that is damaged counts as absent. Thread-safe.
///
/// | directory | written by | meaning |
/// |---|---|---|
/// | `followed` | a follower | These periods were restorable. If one no longer is, files were lost. |
/// | `released` | a prune, `verify --accept-loss` | Nobody expects this period to be restorable. |
/// | `damaged` | any command that reads | This file is damaged, although its name and size look right. |
/// | `rehearsed` | a rehearsal | The last rehearsal succeeded at this time. |
public final class TargetNotes {

    static final String FOLLOWED_PREFIX = "followed/";
    private static final String RELEASED_PREFIX = "released/";
    private static final String DAMAGED_PREFIX = "damaged/";
    private static final String REHEARSED_PREFIX = "rehearsed/";

    private static final Pattern RELEASED =
            Pattern.compile(RELEASED_PREFIX + "([^/]+)/([0-9a-f]{16}|all)-([0-9]{1,18})-([0-9]{1,18})");

    private static final String ALL_NAMESPACES = "all";

    /// A period that was given up.
    ///
    /// @param series stands for the namespace, as in [FeedSegment]
    record Released(String file, String clusterId, String series, Period period) {
        boolean concerns(String otherSeries) {
            return series.equals(ALL_NAMESPACES) || series.equals(otherSeries);
        }
    }

    private final SealedFiles files;
    private final Store store;

    TargetNotes(SealedFiles files) {
        this.files = files;
        this.store = files.store();
    }

    /// Returns the periods that followers have made restorable, by cluster and namespace.
    Map<String, SortedMap<String, List<Period>>> followed() throws IOException {
        List<String> names = new ArrayList<>();
        store.list(FOLLOWED_PREFIX, file -> names.add(file.name().substring(FOLLOWED_PREFIX.length())));
        Map<String, SortedMap<String, List<Period>>> byCluster = new TreeMap<>();
        for (String clusterId : names) {
            if (!clusterId.endsWith(DirectoryStore.TEMPORARY_SUFFIX)) {
                byCluster.put(clusterId, followed(clusterId));
            }
        }
        return byCluster;
    }

    private SortedMap<String, List<Period>> followed(String clusterId) throws IOException {
        SortedMap<String, List<Period>> periods = new TreeMap<>();
        try {
            BytesReader in = new BytesReader(files.read(FOLLOWED_PREFIX + clusterId));
            while (!in.isAtEnd()) {
                periods.put(ManifestFormat.text(in), ManifestFormat.list(in, _ -> new Period(in.i64(), in.i64())));
            }
        } catch (DamagedFile | MalformedBytes _) {
            periods.clear();
        }
        return periods;
    }

    /// Adds a period for each of these namespaces. If two followers do so at once, one addition can be lost. That only
    /// makes `backup verify` expect less.
    public void addFollowed(String clusterId, Map<String, Period> added) throws IOException {
        SortedMap<String, List<Period>> periods = followed(clusterId);
        added.forEach((namespace, period) ->
                periods.computeIfAbsent(namespace, _ -> new ArrayList<>()).add(period));
        BytesWriter out = new BytesWriter(0);
        periods.forEach((namespace, list) -> ManifestFormat.list(
                ManifestFormat.text(out, namespace),
                Period.union(list),
                period -> out.i64(period.fromMillis()).i64(period.untilMillis())));
        files.write(FOLLOWED_PREFIX + clusterId, out.toByteArray());
    }

    List<Released> released() throws IOException {
        List<Released> all = new ArrayList<>();
        store.list(RELEASED_PREFIX, file -> {
            Matcher name = RELEASED.matcher(file.name());
            if (name.matches()) {
                var period = new Period(Long.parseLong(name.group(3)), Long.parseLong(name.group(4)));
                all.add(new Released(file.name(), name.group(1), name.group(2), period));
            }
        });
        return all;
    }

    /// Gives up a period of one namespace.
    public void release(String clusterId, String namespace, Period period) throws IOException {
        write(clusterId, new FeedFiles(files).seriesOf(namespace), period);
    }

    /// Gives up all moments of a cluster before a time, and deletes the notes that this one includes.
    void releaseBefore(String clusterId, long millis) throws IOException {
        String file = write(clusterId, ALL_NAMESPACES, new Period(0, millis - 1));
        for (Released old : released()) {
            if (old.clusterId.equals(clusterId) && old.period.untilMillis() < millis && !old.file.equals(file)) {
                store.delete(old.file);
            }
        }
    }

    /// The file is empty, so that a prune also works on a full disk.
    private String write(String clusterId, String series, Period period) throws IOException {
        String file =
                RELEASED_PREFIX + clusterId + "/" + series + "-" + period.fromMillis() + "-" + period.untilMillis();
        store.write(file, new byte[0]);
        return file;
    }

    /// Returns the names of all notes about a cluster.
    List<String> filesOf(String clusterId) throws IOException {
        List<String> names = new ArrayList<>(List.of(FOLLOWED_PREFIX + clusterId, REHEARSED_PREFIX + clusterId));
        store.list(RELEASED_PREFIX + clusterId + "/", file -> names.add(file.name()));
        return names;
    }

    /// Returns the name of the note that a file is damaged. It has the file's time and size, so that it does not apply
    /// to a replacement.
    static String damageNoteOf(Store.FileInfo file) {
        return DAMAGED_PREFIX + file.name().replace('/', '_') + "_"
                + file.modified().toEpochMilli() + "_" + file.bytes();
    }

    Set<String> damageNotes() throws IOException {
        Set<String> notes = new HashSet<>();
        store.list(DAMAGED_PREFIX, file -> notes.add(file.name()));
        return notes;
    }

    /// Notes damaged files, so that `backup list` and a running follower know them too. A target that cannot be written
    /// is no error.
    ///
    /// @param areAll whether all other files were found intact, so that their notes are deleted
    public void noteDamage(Collection<String> damagedFiles, boolean areAll) {
        try {
            Set<String> outdated = areAll ? damageNotes() : new HashSet<>();
            for (String note : damageNotesFor(damagedFiles)) {
                outdated.remove(note);
                store.write(note, new byte[0]);
            }
            for (String note : outdated) {
                store.delete(note);
            }
        } catch (IOException _) {
            // The calling command reports the damage itself.
        }
    }

    private List<String> damageNotesFor(Collection<String> damagedFiles) throws IOException {
        List<String> notes = new ArrayList<>();
        for (String directory : damagedFiles.stream()
                .filter(name -> name.contains("/"))
                .map(name -> name.substring(0, name.lastIndexOf('/') + 1))
                .distinct()
                .toList()) {
            store.list(directory, file -> {
                if (damagedFiles.contains(file.name())) {
                    notes.add(damageNoteOf(file));
                }
            });
        }
        return notes;
    }

    public void noteRehearsal(String clusterId, long finishedMillis) throws IOException {
        files.write(
                REHEARSED_PREFIX + clusterId,
                new BytesWriter(0).i64(finishedMillis).toByteArray());
    }

    /// Returns when the last successful rehearsal of a cluster ended, or 0 if there was none.
    public long rehearsalMillis(String clusterId) throws IOException {
        try {
            return new BytesReader(files.read(REHEARSED_PREFIX + clusterId)).i64();
        } catch (DamagedFile | MalformedBytes _) {
            return 0;
        }
    }
}
