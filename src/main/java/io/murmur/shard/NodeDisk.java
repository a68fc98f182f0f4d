package io.murmur.shard;

/// Whose data a shard opens.
///
/// @param incarnation of the node's data; another one than before tells that something was lost
/// @param isWhole whether files that are not there have never been there
/// @param hasLostData whether the node may have forgotten groups of which its files know nothing
/// @param earlierRecords how many records the logs had that new files replace, see [LogProgress]
public record NodeDisk(long incarnation, boolean isWhole, boolean hasLostData, long earlierRecords) {

    public NodeDisk(long incarnation, boolean isWhole, boolean hasLostData) {
        this(incarnation, isWhole, hasLostData, 0);
    }

    public NodeDisk(long incarnation, boolean isWhole) {
        this(incarnation, isWhole, !isWhole);
    }
}
