package io.murmur.shard.context;

/// Describes the history of the data directory that a shard opens. The shard needs it to decide whether an empty
/// replica may vote.
///
/// @param incarnation the incarnation of the node's data. A value that differs from the stored one means that data
///     was lost
/// @param isWhole true if missing files have never existed, and false if they may have been lost
/// @param hasLostData whether the node may once have had replicas of groups that its files do not mention
/// @param earlierRecords the number of records in the logs that the new files replace, see `LogProgress`
public record NodeDisk(long incarnation, boolean isWhole, boolean hasLostData, long earlierRecords) {

    public NodeDisk(long incarnation, boolean isWhole, boolean hasLostData) {
        this(incarnation, isWhole, hasLostData, 0);
    }

    public NodeDisk(long incarnation, boolean isWhole) {
        this(incarnation, isWhole, !isWhole);
    }
}
