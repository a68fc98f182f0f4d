package io.murmur.load.faults;

import io.murmur.load.history.Load;
import picocli.CommandLine.Option;

/// The options of the workload [Registers].
final class LoadOptions {

    @Option(names = "--keys", description = "Keys per namespace, not counting the hot key.")
    private int keys;

    @Option(names = "--value-bytes", description = "Size of each value.")
    private int valueBytes;

    @Option(names = "--clients", description = "Clients per node.")
    private int clients;

    @Option(names = "--think", description = "A client's pause between operations, in microseconds.")
    private int think;

    LoadOptions(int keys, int valueBytes, int clients, int think) {
        this.keys = keys;
        this.valueBytes = valueBytes;
        this.clients = clients;
        this.think = think;
    }

    void validate() {
        Scenario.require(keys > 0 && clients > 0, "--keys and --clients must be at least 1");
        Scenario.require(valueBytes >= 0 && think >= 0, "--value-bytes and --think must not be negative");
    }

    Load withPrefix(String prefix) {
        return new Load(prefix, keys, valueBytes, clients, think, Runner.REPLY_MILLIS);
    }
}
