package io.murmur.transport.wire;

import io.murmur.cluster.load.Interval;
import io.murmur.cluster.load.LoadMessage;
import io.murmur.cluster.load.NodeSummary;
import io.murmur.cluster.load.RequestCounts;
import io.murmur.cluster.load.RestoreTimes;
import io.murmur.cluster.load.Samples;
import io.murmur.cluster.load.Tally;
import io.murmur.cluster.load.TunedSetting;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.machine.Message;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The messages about the load of nodes in the golden frames.
final class LoadSamples {

    private LoadSamples() {}

    static Map<String, Message> golden() {
        Tally tally = new Tally(new TreeMap<>(Map.of(2, 300L, 15, 1L)), 1, new Tally.Parts(300, 4_000, 50_000, 6));
        var samples =
                new Samples(2_000, List.of(new Samples.Row("carts", false, tally), new Samples.Row(null, true, tally)));
        var series = new LoadMessage.Series(
                "n1",
                List.of(
                        Interval.of(-12_000, 10_020, 3, new RequestCounts(tally, Tally.NONE)),
                        Interval.of(-2_000, 10_000, 3, RequestCounts.NONE)));
        var summary = new NodeSummary("0.1.0", "520e539+", 7, 1_700_000_000_000L);
        return Map.of(
                "load-request",
                new LoadMessage.Request(-5, 14_000, true),
                "load-reply",
                new LoadMessage.Reply(-5, summary, samples, List.of(series)),
                "load-tuning",
                new LoadMessage.Tuning(-5, List.of(new TunedSetting(TunedSetting.LOG_LEVEL, "debug", "info"))),
                "load-restores",
                new LoadMessage.Restores(
                        new RestoreTimes(1_700_000_009_000L, 1_600_000_000_000L, 1_700_000_000_000L, 7)),
                "load-refusals",
                new LoadMessage.Refusals(
                        -5,
                        List.of(
                                new RefusedCommand("default", "LPOP", Remedy.CONDITIONS, 300, 1_500),
                                new RefusedCommand("carts", "XADD", Remedy.RAFT, 1, 0),
                                new RefusedCommand("carts", "MULTI", Remedy.ONE_GROUP, 2, 7))));
    }
}
