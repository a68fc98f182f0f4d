package io.murmur.backup.export;

import io.murmur.encoding.rdb.DumpedKey;
import java.io.IOException;

/// Takes the keys of a cluster, one part of a namespace after the other.
public interface KeySink {

    /// The parts from here on belong together.
    void mark() throws IOException;

    /// The parts since the last [#mark] will come again, because their cut was lost.
    void rewind() throws IOException;

    /// The keys that follow belong to this part.
    ///
    /// @param part the number of a partition, or the place of a group among those of its namespace
    void beginPart(String namespace, int part);

    /// The keys of a part come in ascending order.
    void add(DumpedKey key) throws IOException;

    void endPart() throws IOException;
}
