package io.murmur.leaderless.audit;

/// An audit could not be carried out. The message tells users why.
public final class AuditRefused extends Exception {

    private static final long serialVersionUID = 1;

    public AuditRefused(String sentence) {
        super(sentence);
    }
}
