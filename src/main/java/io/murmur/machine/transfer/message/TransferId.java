package io.murmur.machine.transfer.message;

/// Identifies a transfer. Never reused.
///
/// @param number counts the transfers of the sender
/// @param boot random for each start of the sender's process
public record TransferId(long number, long boot) {

    @Override
    public String toString() {
        return number + "@" + Long.toHexString(boot);
    }
}
