package io.murmur.consensus.group;

/// Rows have to be read from disk first. Who needs them has changed nothing, and tries again when they are there.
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
