package io.murmur.load.cache;

import io.murmur.load.drill.Findings;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;

/// The samples of one run of [ChurnDrill], and the checks of the cache's size and of the disk use.
///
/// @param samples in the order of time; not empty
record ChurnSamples(long limitBytes, List<Sample> samples) {

    /// The share of the limit by which the size may differ from it.
    static final double TOLERANCE = 0.1;

    /// The cache counts as full once it has received this multiple of its limit.
    private static final double FULL_MULTIPLE = 1.5;

    /// The disk use has levelled off if its peak rises by less than this share of the bytes written in the last
    /// quarter of the run. A smaller share would mistake one more log file for growth.
    private static final double GROWTH_SHARE_MAX = 0.5;

    private static final double MIB = 1 << 20;

    /// @param stage what the drill was doing
    /// @param writtenBytes the bytes that the cache has received so far
    /// @param cacheBytes the size that a node reports
    /// @param diskBytes the disk use of the fullest node
    /// @param tombstones the tombstones of the node that reports the size
    record Sample(double seconds, String stage, long writtenBytes, long cacheBytes, long diskBytes, long tombstones) {}

    void judge(Findings findings) {
        printTable(findings);
        judgeSize(findings);
        judgeDisk(findings);
    }

    /// Prints the first sample of each stage, and one sample for each multiple of the limit that was written.
    private void printTable(Findings findings) {
        findings.say("seconds  written  size of limit  disk MiB  tombstones  stage");
        Sample shown = null;
        for (Sample sample : samples) {
            if (shown == null
                    || !shown.stage().equals(sample.stage())
                    || sample.writtenBytes() / limitBytes > shown.writtenBytes() / limitBytes) {
                findings.say(String.format(
                        Locale.ROOT,
                        "%7.0f  %6.1fx  %12.1f%%  %8.0f  %10d  %s",
                        sample.seconds(),
                        multiple(sample.writtenBytes()),
                        100 * multiple(sample.cacheBytes()),
                        sample.diskBytes() / MIB,
                        sample.tombstones(),
                        sample.stage()));
                shown = sample;
            }
        }
    }

    private void judgeSize(Findings findings) {
        LongSummaryStatistics sizes = samples.stream()
                .filter(sample -> multiple(sample.writtenBytes()) >= FULL_MULTIPLE)
                .mapToLong(Sample::cacheBytes)
                .summaryStatistics();
        if (sizes.getCount() == 0) {
            findings.fault("the cache was never full");
            return;
        }
        String line = String.format(
                Locale.ROOT,
                "the reported size stayed between %.1f%% and %.1f%% of the limit, in %d samples",
                100 * multiple(sizes.getMin()),
                100 * multiple(sizes.getMax()),
                sizes.getCount());
        findings.say(line);
        if (multiple(sizes.getMin()) < 1 - TOLERANCE || multiple(sizes.getMax()) > 1 + TOLERANCE) {
            findings.fault(line);
        }
    }

    private void judgeDisk(Findings findings) {
        long quarterBytes = samples.getLast().writtenBytes() / 4;
        long earlierPeak = 0;
        long lastPeak = 0;
        for (Sample sample : samples) {
            if (sample.writtenBytes() < 3 * quarterBytes) {
                earlierPeak = Math.max(earlierPeak, sample.diskBytes());
            } else {
                lastPeak = Math.max(lastPeak, sample.diskBytes());
            }
        }
        long emptyBytes = samples.getFirst().diskBytes();
        String line = String.format(
                Locale.ROOT,
                "the disk use of the fullest node peaked at %.0f MiB in the last quarter, and at %.0f MiB before."
                        + " The last peak is %.1f times the limit, or %.1f times without the %.0f MiB of an empty node",
                lastPeak / MIB,
                earlierPeak / MIB,
                multiple(lastPeak),
                multiple(lastPeak - emptyBytes),
                emptyBytes / MIB);
        findings.say(line);
        if (lastPeak - earlierPeak > GROWTH_SHARE_MAX * quarterBytes) {
            findings.fault("the disk use has not levelled off");
        }
    }

    private double multiple(long bytes) {
        return (double) bytes / limitBytes;
    }
}
