package io.murmur.leaderless.audit;

/// Signals that an audit could not be run. The message tells the user why.
public final class AuditRefused extends Exception {

    private static final long serialVersionUID = 1;

    public AuditRefused(String message) {
        super(message);
    }
}
