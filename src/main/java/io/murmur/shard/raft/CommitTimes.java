package io.murmur.shard.raft;

import java.util.ArrayList;
import java.util.List;

/// Samples the commit index of a group over time, so that a follower's lag in entries can be converted to a time. Not
/// thread-safe.
///
/// The number of samples is limited. At the limit, every second sample is dropped. A reported age may then be too
/// high, but the age for a follower that has stopped stays exact.
final class CommitTimes {

    private static final int SAMPLES_MAX = 64;

    /// A sample, which says that the entries after the previous sample, up to `index`, were committed at `nanos` or
    /// later.
    private record Sample(long index, long nanos) {}

    private List<Sample> samples = new ArrayList<>();

    /// Adds a sample, and drops the samples that are no longer needed.
    ///
    /// @param heldByAll the highest index that all followers have
    void addSample(long commitIndex, long heldByAll, long nowNanos) {
        samples.removeIf(sample -> sample.index() <= heldByAll);
        if (commitIndex > (samples.isEmpty() ? heldByAll : samples.getLast().index())) {
            if (samples.size() == SAMPLES_MAX) {
                thinOut();
            }
            samples.add(new Sample(commitIndex, nowNanos));
        }
    }

    private void thinOut() {
        List<Sample> merged = new ArrayList<>();
        for (int i = 0; i < samples.size(); i += 2) {
            // Merge each pair into its higher index and its earlier time, so that an age is never too low.
            merged.add(new Sample(samples.get(i + 1).index(), samples.get(i).nanos()));
        }
        samples = merged;
    }

    /// Returns how long ago the first entry after index `acknowledgedIndex` was seen to be committed, or 0 if no such
    /// entry is committed.
    long ageNanosAfter(long acknowledgedIndex, long nowNanos) {
        return samples.stream()
                .filter(sample -> sample.index() > acknowledgedIndex)
                .findFirst()
                .map(sample -> nowNanos - sample.nanos())
                .orElse(0L);
    }

    void clear() {
        samples.clear();
    }
}
