package io.murmur.consensus.group.rows;

/// Signals that rows are not in memory and have to be read from disk first. The interrupted operation has changed
/// nothing, and starts again when the rows have been loaded. This is control flow, so the exception has no stack
/// trace.
public final class RowOnDisk extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient WantedRows wanted;

    public RowOnDisk(WantedRows wanted) {
        super("rows are on disk", null, false, false);
        this.wanted = wanted;
    }

    public WantedRows wanted() {
        return wanted;
    }
}
