package io.murmur.cluster.namespace;

/// A command that a leaderless namespace has recently refused at one node. Immutable.
///
/// @param command the name of the command, perhaps with a remark such as "in a script". It has no text of a client
/// @param times the number of refusals
/// @param ageMillis the time since the last refusal
public record RefusedCommand(String namespace, String command, Remedy remedy, long times, long ageMillis) {

    /// Returns the same refusals as they appear `millis` later.
    public RefusedCommand olderBy(long millis) {
        return new RefusedCommand(namespace, command, remedy, times, ageMillis + millis);
    }
}
