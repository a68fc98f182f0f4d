package io.murmur.load.faults;

import picocli.CommandLine.Option;

/// The options for durations, which every scenario has with its own defaults.
final class Timing {

    @Option(names = "--steady", description = "Seconds of load before and after a fault.")
    private double steady;

    @Option(names = "--seconds", description = "How long a fault lasts.")
    private double seconds;

    @Option(names = "--limit", description = "Timeout in seconds for each step, such as a restart.")
    private double limit;

    Timing(double steady, double seconds, double limit) {
        this.steady = steady;
        this.seconds = seconds;
        this.limit = limit;
    }

    void validate() {
        Scenario.require(steady > 0 && seconds > 0 && limit > 0, "--steady, --seconds and --limit must be positive");
    }

    long steadyMillis() {
        return millis(steady);
    }

    long faultMillis() {
        return millis(seconds);
    }

    long limitMillis() {
        return millis(limit);
    }

    static long millis(double seconds) {
        return (long) (seconds * 1000);
    }
}
