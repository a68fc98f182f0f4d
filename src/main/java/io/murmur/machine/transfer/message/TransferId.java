package io.murmur.machine.transfer.message;

/// Identifies a transfer. An id is never reused.
///
/// @param number the sequence number of the transfer at its sender
/// @param boot a random number for each start of the sender's process
public record TransferId(long number, long boot) {

    @Override
    public String toString() {
        return number + "@" + Long.toHexString(boot);
    }
}
