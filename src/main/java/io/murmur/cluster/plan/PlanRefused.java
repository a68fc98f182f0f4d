package io.murmur.cluster.plan;

/// Thrown when a requested change of the cluster is not possible. The message says why, and what to do instead. It is
/// worded to be embedded in a longer sentence.
public final class PlanRefused extends RuntimeException {

    private static final long serialVersionUID = 1;

    public PlanRefused(String reason) {
        // A refusal is an expected result, so it needs no stack trace.
        super(reason, null, false, false);
    }
}
