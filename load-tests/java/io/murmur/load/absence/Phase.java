package io.murmur.load.absence;

/// The phases of the catch-up drill. The light load runs in all of them.
enum Phase {
    /// The JIT compilers are still busy, and the replicas do not yet agree on the old keys.
    WARM_UP("warm-up"),
    /// All three nodes are up, and only the light load runs.
    BEFORE("before"),
    /// The first seconds after the kill.
    KILL("kill"),
    /// One node is down, and many keys are written to the others.
    WRITING("absence, writing"),
    /// One node is down, and only the light load runs.
    AWAY("absence, quiet"),
    /// The process of the killed node has been started, but does not serve yet.
    START("its start"),
    /// The node serves, and fetches the writes that it missed.
    CATCH_UP("catch-up"),
    /// All replicas agree.
    AFTER("after");

    private final String words;

    Phase(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }
}
