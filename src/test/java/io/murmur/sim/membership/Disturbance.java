package io.murmur.sim.membership;

import java.util.SplittableRandom;

/// A condition under which all nodes keep running, so that a failure detector should stay quiet.
enum Disturbance {
    /// One message in five is lost.
    LOSS,
    /// Each message has an exponentially distributed delay with a mean of 300 ms. It holds up the later ones on its
    /// link, as in TCP.
    JITTER,
    /// Every five seconds, node 0 handles no message for one to three seconds.
    SLOW_NODE;

    /// Applies the condition for some time, and returns the number of false alarms.
    long falseAlarms(IdleCluster cluster, int seconds, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        long before = cluster.falseAlarms();
        long[][] arrivals = new long[cluster.size()][cluster.size()];
        cluster.setLinks(
                switch (this) {
                    case LOSS -> (_, _) -> random.nextInt(5) == 0 ? IdleCluster.Links.LOST : 1;
                    case JITTER ->
                        (from, to) -> {
                            arrivals[from][to] = Math.max(
                                            arrivals[from][to],
                                            cluster.millis() + (long) (300 * random.nextExponential()))
                                    + 1;
                            return arrivals[from][to] - cluster.millis();
                        };
                    case SLOW_NODE -> IdleCluster.Links.STEADY;
                });
        for (int second = 0; second < seconds; second += 5) {
            if (this == SLOW_NODE) {
                cluster.delayInput(0, random.nextLong(1_000, 3_000));
            }
            cluster.run(5_000);
        }
        cluster.setLinks(IdleCluster.Links.STEADY);
        return cluster.falseAlarms() - before;
    }
}
