package io.murmur.sim.raft;

import io.murmur.shard.context.ShardDisk;
import io.murmur.storage.log.Log;
import io.murmur.storage.log.LogSettings;
import io.murmur.storage.log.TornDisk;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Path;

/// The disk of a simulated shard: the real log on sectors that a power cut tears, and rows in memory.
record SimShardDisk(TornDisk log, SimRows rows) implements ShardDisk {

    SimShardDisk copy() {
        return new SimShardDisk(log.copy(), rows.copy());
    }

    @Override
    public Path path() {
        return Path.of("simulated");
    }

    @Override
    public StoredRows openRows(long cacheBytes, long bufferBytes) {
        return rows;
    }

    @Override
    public boolean hasLog() {
        return !log.fileNames().isEmpty();
    }

    @Override
    public Log openLog(LogSettings settings, long known, Log.Reader reader, Log.Listener listener) throws IOException {
        return Log.open(log, settings, 1, known, reader, listener);
    }

    @Override
    public void setAside() throws IOException {
        throw new IOException("corrupt rows are not simulated");
    }

    @Override
    public boolean hasSetAside() {
        return false;
    }
}
