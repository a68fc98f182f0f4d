package io.murmur.consensus.group.caller;

import io.murmur.machine.Safeguards;

/// The timeouts of a [GroupCaller].
///
/// @param retryDelayMillis the delay before the caller resends commands that no replica could execute
/// @param silenceTimeoutMillis how long the caller waits for a silent leader before it asks the other replicas
/// @param busyMillisMax the maximum time by which a command's timeout is extended while the leader is busy
/// @param safeguards the enabled safety rules. Only tests disable any
public record CallerSettings(int retryDelayMillis, int silenceTimeoutMillis, int busyMillisMax, Safeguards safeguards) {

    /// Creates settings that do not extend timeouts for a busy leader.
    public CallerSettings(int retryDelayMillis, int silenceTimeoutMillis, Safeguards safeguards) {
        this(retryDelayMillis, silenceTimeoutMillis, 0, safeguards);
    }
}
