package io.murmur.storage.log;

import java.io.IOException;

/// The log lacks data that was once on disk. The log is not opened, and its files are left unchanged.
public final class DamagedLog extends IOException {

    private static final long serialVersionUID = 1L;

    private final String file;
    private final long position;
    private final String problem;

    DamagedLog(String file, long position, String problem) {
        super("the log is damaged: " + file + ", byte " + position + ": " + problem
                + ". Nothing was changed. If files of the log were moved or replaced, restore them."
                + " Otherwise this node has lost data that it had acknowledged, and must fetch all"
                + " data from the other nodes, as with an empty disk");
        this.file = file;
        this.position = position;
        this.problem = problem;
    }

    /// Returns where and how the log is damaged, without advice.
    public String finding() {
        return file + ", byte " + position + ": " + problem;
    }

    public String file() {
        return file;
    }

    /// Returns the byte offset in the file at which the damage begins.
    public long position() {
        return position;
    }
}
