package io.murmur.consensus.group.patch;

/// Signals that a patch does not fit the row of its key. The rows of this replica differ from those that the log has
/// produced elsewhere. Nothing of the entry has been applied.
public final class WrongBase extends RuntimeException {

    private static final long serialVersionUID = 1;

    WrongBase(long index) {
        super("a patch in entry " + index + " does not fit its row", null, false, false);
    }
}
