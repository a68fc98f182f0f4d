package io.murmur.examples.foldersync;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/// The files of a folder, as an observed-remove set (Bieniusa et al., "An optimized conflict-free replicated set").
///
/// A version is deleted only if `seen` covers it and `versions` lacks it. So an outdated or empty catalog deletes
/// nothing, and a delete cannot remove an edit that it has not seen.
///
/// @param seen the highest version number of each writer
record Catalog(Map<String, Long> seen, List<Version> versions) {
    static final Catalog EMPTY = new Catalog(Map.of(), List.of());

    /// One version of a file, identified by its writer and number.
    ///
    /// @param content the hash of the file's list of chunks
    /// @param renames the number of times that a conflict has changed the file's name
    record Version(String writer, long number, String name, String content, int renames) {
        /// The maximum length of a renamed file's stem, so that the name with its suffix fits into 255 bytes.
        private static final int STEM_MAX = 48;

        private static final int EXTENSION_MAX = 8;

        Version {
            Objects.requireNonNull(writer, "writer");
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(content, "content");
        }

        String id() {
            return writer + "-" + number;
        }

        /// Returns this version under a conflict name, such as `notes.conflict-5f1c9e0ab37d-3.txt`.
        Version renamed() {
            int start = name.lastIndexOf('/') + 1;
            int dot = name.lastIndexOf('.');
            int end = dot > start && name.length() - dot <= EXTENSION_MAX ? dot : name.length();
            int stemEnd = name.offsetByCodePoints(start, Math.min(name.codePointCount(start, end), STEM_MAX));
            String other = name.substring(0, stemEnd) + ".conflict-" + id() + name.substring(end);
            return new Version(writer, number, other, content, renames + 1);
        }
    }

    Catalog {
        seen = Map.copyOf(seen);
        versions = versions.stream().sorted(Comparator.comparing(Version::id)).toList();
    }

    /// Merges two catalogs. This operation is commutative, associative and idempotent.
    Catalog merge(Catalog other) {
        Map<String, Long> allSeen = new HashMap<>(seen);
        other.seen.forEach((writer, number) -> allSeen.merge(writer, number, Math::max));
        Map<String, Version> kept = new HashMap<>();
        BinaryOperator<Version> mostRenamed = BinaryOperator.maxBy(Comparator.comparingInt(Version::renames));
        notDeletedBy(other).forEach(version -> kept.merge(version.id(), version, mostRenamed));
        other.notDeletedBy(this).forEach(version -> kept.merge(version.id(), version, mostRenamed));
        return new Catalog(allSeen, List.copyOf(kept.values()));
    }

    private List<Version> notDeletedBy(Catalog other) {
        Set<String> alive =
                new HashSet<>(other.versions.stream().map(Version::id).toList());
        return versions.stream()
                .filter(one -> alive.contains(one.id()) || one.number > other.seen.getOrDefault(one.writer, 0L))
                .toList();
    }

    /// Returns a catalog that includes the user's changes to a folder. `before` and `after` map each file name to
    /// its content hash.
    Catalog edit(String writer, Map<String, String> before, Map<String, String> after) {
        Map<String, Long> nowSeen = new HashMap<>(seen);
        List<Version> kept = new ArrayList<>(versions);
        kept.removeIf(one -> one.content.equals(before.get(one.name)) && !one.content.equals(after.get(one.name)));
        after.forEach((name, content) -> {
            if (!content.equals(before.get(name))) {
                kept.add(new Version(writer, nowSeen.merge(writer, 1L, Long::sum), name, content, 0));
            }
        });
        return new Catalog(nowSeen, kept);
    }

    /// Renames each version whose name is already used by a directory or by a file with other content. The choice
    /// is deterministic, so all machines get the same result.
    Catalog resolveConflicts() {
        TreeMap<String, String> files = files();
        files.keySet().removeIf(name -> !Folder.isAllowed(name));
        Set<List<String>> distinct = new HashSet<>();
        List<Version> resolved = new ArrayList<>();
        for (Version one : versions) {
            String next = files.ceilingKey(one.name + "/");
            boolean isTaken = (next != null && next.startsWith(one.name + "/"))
                    || !one.content.equals(files.getOrDefault(one.name, one.content));
            if (distinct.add(List.of(one.name, one.content))) {
                resolved.add(isTaken ? one.renamed() : one);
            }
        }
        return new Catalog(seen, resolved);
    }

    /// Returns the content hash for each file name.
    TreeMap<String, String> files() {
        TreeMap<String, String> files = new TreeMap<>();
        versions.forEach(version -> files.putIfAbsent(version.name, version.content));
        return files;
    }
}
