package io.murmur.shard.raft;

import java.util.ArrayList;
import java.util.List;

/// Remembers when the commit index of a group reached which value, to turn the lag of a follower into a time.
/// Not thread-safe.
///
/// The number of samples is limited. When they are too many, every second one is dropped. An age may then be too
/// high, but that of a follower which has stopped stays exact.
final class CommitTimes {

    private static final int SAMPLES_MAX = 64;

    /// The entries after the previous sample, up to `index`, were committed at `nanos` or later.
    private record Sample(long index, long nanos) {}

    private List<Sample> samples = new ArrayList<>();

    /// Adds a sample.
    ///
    /// @param heldByAll all followers have the entries up to this one
    void note(long commitIndex, long heldByAll, long nowNanos) {
        samples.removeIf(sample -> sample.index() <= heldByAll);
        if (commitIndex > (samples.isEmpty() ? heldByAll : samples.getLast().index())) {
            if (samples.size() == SAMPLES_MAX) {
                thinOut();
            }
            samples.add(new Sample(commitIndex, nowNanos));
        }
    }

    private void thinOut() {
        List<Sample> fewer = new ArrayList<>();
        for (int i = 0; i < samples.size(); i += 2) {
            fewer.add(new Sample(samples.get(i + 1).index(), samples.get(i).nanos()));
        }
        samples = fewer;
    }

    /// How long ago the first entry after `held` was seen to be committed; 0 if there is none.
    long ageAfter(long held, long nowNanos) {
        return samples.stream()
                .filter(sample -> sample.index() > held)
                .findFirst()
                .map(sample -> nowNanos - sample.nanos())
                .orElse(0L);
    }

    void clear() {
        samples.clear();
    }
}
