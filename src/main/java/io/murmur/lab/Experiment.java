package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import java.io.IOException;
import java.util.List;

/// An optional step of the [Lab] that demonstrates one trade-off. It runs after all other steps, and must leave the
/// nodes ready and the network unchanged.
public interface Experiment {

    /// Returns the text for the progress bar.
    String activity();

    /// Returns the configuration that all nodes need for this experiment, in addition to that of the [Testbed].
    default String settings() {
        return "";
    }

    /// Runs the experiment on the started cluster.
    ///
    /// @param protocols the protocols that the user wants to compare
    TradeOff run(Testbed testbed, List<Protocol> protocols) throws IOException, InterruptedException;
}
