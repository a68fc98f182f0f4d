package io.murmur.cluster.plan;

/// A change cannot be made. The message says why and what to do instead, as a part of a sentence.
public final class PlanRefused extends RuntimeException {

    private static final long serialVersionUID = 1;

    public PlanRefused(String reason) {
        super(reason, null, false, false);
    }
}
