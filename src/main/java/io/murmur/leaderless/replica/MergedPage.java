package io.murmur.leaderless.replica;

import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ListedRow.Visibility;
import io.murmur.leaderless.replica.message.ReplicaReply.RowsListed;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One page of a scan, merged from the pages of several replicas that all start at the same hash. The merged page
/// ends where the shortest page ends, because one replica has not reported its keys beyond that point.
///
/// The pages contain only digests, which predict the result of a merge in simple cases only:
///
/// - If all replicas have the same object with a visible value, the key is listed.
/// - If no replica has a value that a merge could make visible, the key is left out.
/// - Any other key is *uncertain*, and only a read can tell whether it has a value. This includes a key that one
///   replica lists and another does not have. The second replica may have purged a delete that the first has not
///   received.
///
/// @param keys the keys that have a visible value or are uncertain, in order
/// @param uncertainKeys the uncertain keys, in order
/// @param nextHash the hash at which the next page starts, unless this is the last page
public record MergedPage(List<Key> keys, List<Key> uncertainKeys, long nextHash, boolean last) {

    public MergedPage {
        keys = List.copyOf(keys);
        uncertainKeys = List.copyOf(uncertainKeys);
    }

    /// Merges the pages of several replicas.
    ///
    /// @param uncertainKeysMax the number of uncertain keys after which the page ends. A page never ends between
    ///     two keys with the same hash
    public static MergedPage of(List<RowsListed> pages, int uncertainKeysMax) {
        RowsListed shortest = shortestOf(pages);
        TreeMap<Key, KeyReports> reportsByKey = new TreeMap<>();
        for (RowsListed page : pages) {
            for (ListedRow row : page.rows()) {
                if (shortest == null || Long.compareUnsigned(row.key().hash(), shortest.nextHash()) < 0) {
                    reportsByKey
                            .computeIfAbsent(row.key(), _ -> new KeyReports(row))
                            .add(row);
                }
            }
        }
        return classify(reportsByKey, pages.size(), uncertainKeysMax, shortest);
    }

    /// Returns the page that ends first, or null if every page is the last page of its replica.
    private static @Nullable RowsListed shortestOf(List<RowsListed> pages) {
        RowsListed shortest = null;
        for (RowsListed page : pages) {
            boolean isShorter = shortest == null || Long.compareUnsigned(page.nextHash(), shortest.nextHash()) < 0;
            if (!page.last() && isShorter) {
                shortest = page;
            }
        }
        return shortest;
    }

    private static MergedPage classify(
            TreeMap<Key, KeyReports> reportsByKey, int replicas, int uncertainKeysMax, @Nullable RowsListed shortest) {
        List<Key> keys = new ArrayList<>();
        List<Key> uncertainKeys = new ArrayList<>();
        long previousHash = 0;
        for (Map.Entry<Key, KeyReports> row : reportsByKey.entrySet()) {
            Key key = row.getKey();
            // The next page starts at a hash, so keys with the same hash must stay on one page.
            if (uncertainKeys.size() >= uncertainKeysMax && key.hash() != previousHash) {
                return new MergedPage(keys, uncertainKeys, key.hash(), false);
            }
            previousHash = key.hash();
            boolean isUncertain = row.getValue().isUncertain(replicas);
            if (isUncertain) {
                uncertainKeys.add(key);
            }
            if (isUncertain || row.getValue().isVisible()) {
                keys.add(key);
            }
        }
        return new MergedPage(keys, uncertainKeys, shortest == null ? 0 : shortest.nextHash(), shortest == null);
    }

    /// The combined reports of the replicas about one key. This class is mutable.
    private static final class KeyReports {

        private final long contentDigest;
        private boolean differs;
        private boolean isVisible;
        private boolean mayHaveValue;
        private int replicas;

        KeyReports(ListedRow first) {
            this.contentDigest = first.content();
        }

        void add(ListedRow row) {
            replicas++;
            differs |= row.content() != contentDigest;
            isVisible |= row.visibility() == Visibility.LIVING;
            mayHaveValue |= row.visibility() != Visibility.NOTHING;
        }

        boolean isVisible() {
            return isVisible;
        }

        /// Returns whether the key must be read. If the objects differ, even an expired value counts, because another
        /// replica may know of an extended expiry.
        boolean isUncertain(int askedReplicas) {
            return differs ? mayHaveValue : isVisible && replicas < askedReplicas;
        }
    }
}
