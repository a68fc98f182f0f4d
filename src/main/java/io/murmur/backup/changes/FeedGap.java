package io.murmur.backup.changes;

/// Changes are missing between two positions of a change feed. The message names the cause.
public final class FeedGap extends Exception {

    private static final long serialVersionUID = 1;

    public FeedGap(String cause) {
        super(cause);
    }
}
