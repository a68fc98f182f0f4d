package io.murmur.backup.archive;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Presents the changes that version 0.7.0 has written as [FeedSegment]s of single namespaces.
///
/// That version wrote *chains*. A chain is named after the backup that its follower made first, and each of its files
/// has the streams of all namespaces. The name of a file has no digests. Instead, it repeats the `readMillis` of the
/// previous round, and numbers the pieces of its own round. Labels made from those numbers stand in for the digests.
/// Only the two ends of a chain get real ones, so that a backup and a later follower connect to them.
final class Chains {

    private static final Pattern NAME = Pattern.compile(
            FeedFiles.PREFIX + "([^/]+)/([^/]+)/([0-9]{1,18})-([0-9]{1,18})-([0-9]{1,9})-([0-9]{1,18})");

    /// One chain.
    ///
    /// @param segments its files, with the labels of pieces resolved
    /// @param last the last file that can be read, or null
    /// @param ends the end of each stream in that file
    record Chain(
            String name,
            List<FeedSegment> segments,
            @Nullable FeedSegment last,
            List<FeedPage> ends) {

        /// Returns the files as segments of one namespace. There are none if the chain lacks its streams.
        ///
        /// @param backups the backups of the chain's cluster
        List<FeedSegment> segmentsOf(String namespace, List<Manifest> backups) {
            Set<String> streams = backups.stream()
                    .flatMap(backup -> backup.state().cutOf(namespace).stream())
                    .map(FeedPosition::stream)
                    .collect(Collectors.toSet());
            List<FeedPage> own =
                    ends.stream().filter(end -> streams.contains(end.stream())).toList();
            ClusterState first = backups.stream()
                    .filter(backup -> backup.name().equals(name))
                    .map(Manifest::state)
                    .findAny()
                    .orElse(null);
            if (own.isEmpty() && (first == null || first.cutOf(namespace).isEmpty())) {
                return List.of();
            }
            String lastDigest = FeedEnd.after(own, 0).digest();
            return segments.stream()
                    .map(segment -> first == null ? segment : startAt(first, namespace, segment))
                    .map(segment -> last != null && segment.file().equals(last.file())
                            ? segment.between(segment.from(), segment.sinceMillis(), lastDigest)
                            : segment)
                    .toList();
        }

        private FeedSegment startAt(ClusterState backup, String namespace, FeedSegment segment) {
            long firstCutMillis = backup.feeds().stream()
                    .mapToLong(FeedPosition::millis)
                    .min()
                    .orElse(0);
            if (!segment.from().equals(roundLabel(name, firstCutMillis - 1))) {
                return segment;
            }
            FeedEnd cut = FeedEnd.ofCut(backup.cutOf(namespace));
            return segment.between(cut.digest(), cut.readMillis(), segment.to());
        }
    }

    private Chains() {}

    private static String roundLabel(String chain, long readMillis) {
        return chain + "/" + readMillis;
    }

    /// Returns null if the file is not part of a chain. Its `to` assumes that another piece follows.
    static @Nullable FeedSegment parse(FeedFiles home, String file, long bytes) {
        Matcher name = NAME.matcher(file);
        if (!name.matches()) {
            return null;
        }
        String chain = name.group(2);
        long sinceMillis = Long.parseLong(name.group(3));
        long readMillis = Long.parseLong(name.group(4));
        int piece = Integer.parseInt(name.group(5));
        String pieces = roundLabel(chain, readMillis) + "/" + sinceMillis + "/";
        return new FeedSegment(
                home,
                file,
                bytes,
                name.group(1),
                chain,
                FeedSegment.Kind.CHAIN,
                piece == 0 ? roundLabel(chain, sinceMillis) : pieces + (piece - 1),
                pieces + piece,
                piece == 0 ? sinceMillis : readMillis,
                readMillis,
                Long.parseLong(name.group(6)));
    }

    /// Groups the files of one cluster into chains, and reads the last file of each.
    static List<Chain> read(List<FeedSegment> segments) throws IOException {
        Map<String, List<FeedSegment>> byName = segments.stream()
                .filter(segment -> segment.kind() == FeedSegment.Kind.CHAIN)
                .collect(Collectors.groupingBy(FeedSegment::series, TreeMap::new, Collectors.toList()));
        List<Chain> chains = new ArrayList<>();
        for (Map.Entry<String, List<FeedSegment>> chain : byName.entrySet()) {
            chains.add(readEnd(chain.getKey(), endRounds(chain.getValue())));
        }
        return chains;
    }

    /// Orders the files, and gives the last piece of each round the label with which the next round begins.
    private static List<FeedSegment> endRounds(List<FeedSegment> files) {
        List<FeedSegment> ordered = new ArrayList<>(files);
        // Among the labels of one round, a longer one has a higher number.
        ordered.sort(Comparator.comparingLong(FeedSegment::readMillis)
                .thenComparingInt(segment -> segment.to().length())
                .thenComparing(FeedSegment::to));
        Set<String> endedRounds = new HashSet<>();
        for (int i = ordered.size() - 1; i >= 0; i--) {
            FeedSegment piece = ordered.get(i);
            if (endedRounds.add(piece.to().substring(0, piece.to().lastIndexOf('/')))) {
                String label = roundLabel(piece.series(), piece.readMillis());
                ordered.set(i, piece.between(piece.from(), piece.sinceMillis(), label));
            }
        }
        return ordered;
    }

    private static Chain readEnd(String name, List<FeedSegment> segments) throws IOException {
        for (FeedSegment segment : List.copyOf(segments).reversed()) {
            try {
                List<FeedPage> ends = segment.read().stream().map(FeedPage::end).toList();
                if (!ends.isEmpty()) {
                    return new Chain(name, segments, segment, ends);
                }
                // A running follower has replaced this file since the listing.
                segments.remove(segment);
            } catch (DamagedFile _) {
                // The command that needs this file reports the damage.
            }
        }
        return new Chain(name, segments, null, List.of());
    }
}
