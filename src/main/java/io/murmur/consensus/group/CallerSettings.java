package io.murmur.consensus.group;

import io.murmur.machine.Safeguards;

/// Times of a [GroupCaller].
///
/// @param pauseMillis before commands are sent again that nobody could run
/// @param patienceMillis after which another replica is asked
/// @param busyMillisMax by how much the timeout of a command grows at most while its leader is busy
/// @param safeguards all of them, except in tests
public record CallerSettings(int pauseMillis, int patienceMillis, int busyMillisMax, Safeguards safeguards) {

    /// Settings whose timeouts do not grow.
    public CallerSettings(int pauseMillis, int patienceMillis, Safeguards safeguards) {
        this(pauseMillis, patienceMillis, 0, safeguards);
    }
}
