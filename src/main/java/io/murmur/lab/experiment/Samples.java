package io.murmur.lab.experiment;

import io.murmur.lab.Figures;
import io.murmur.lab.probe.Recorded;
import java.util.List;

/// The commands behind one row of a result.
record Samples(List<Recorded> all) {

    List<Recorded> acknowledged() {
        return all.stream().filter(Recorded::isAcknowledged).toList();
    }

    int failed() {
        return all.size() - acknowledged().size();
    }

    /// Returns a quantile of the latency of the acknowledged commands, or NaN if there are none.
    double latencyMillis(double share) {
        return acknowledged().isEmpty()
                ? Double.NaN
                : Figures.quantile(acknowledged().stream().mapToDouble(Recorded::latencyMillis), share);
    }
}
