package io.murmur.machine.transfer.message;

import io.murmur.bytes.ByteSlice;
import io.murmur.machine.Message;

/// The messages between sender and receiver of a large message. They may be lost, duplicated, reordered or
/// delayed for days.
public sealed interface ChunkMessage extends Message {

    TransferId transfer();

    /// Messages to a receiver.
    sealed interface ToReceiver extends ChunkMessage {}

    /// Messages to a sender.
    sealed interface ToSender extends ChunkMessage {}

    /// Offers a message. Its pieces are sent only after a grant. Repeated while there is no answer.
    ///
    /// @param targetBoot boot number of the receiving process
    /// @param bytes length of the message, from 1
    /// @param pieceBytes length of each piece except the last, at least [#PIECE_BYTES_MIN]
    /// @param checksum CRC32C of the message
    /// @param remainingMillis how long the message is of use; [#UNLIMITED] if there is no limit
    record Offered(TransferId transfer, long targetBoot, int bytes, int pieceBytes, int checksum, int remainingMillis)
            implements ToReceiver {

        /// With smaller pieces, headers would be longer than their content.
        public static final int PIECE_BYTES_MIN = 1024;

        /// The message is of use however late it arrives.
        public static final int UNLIMITED = -1;

        /// Number of pieces.
        public int pieces() {
            return (bytes - 1) / pieceBytes + 1;
        }

        /// Length of the piece `index`.
        public int lengthOf(int index) {
            return index == pieces() - 1 ? bytes - index * pieceBytes : pieceBytes;
        }

        /// The same offer with another remaining time.
        public Offered within(int millis) {
            return new Offered(transfer, targetBoot, bytes, pieceBytes, checksum, millis);
        }
    }

    /// Reports which pieces were received, and which may be sent.
    ///
    /// @param received number of pieces received without a gap, from the first; if it is all of them, the message
    ///     is complete
    /// @param beyond pieces received after the gap: bit i stands for piece `received` + 1 + i. Only nodes of
    ///     earlier versions need it: to them all others are in flight, and hold up their other transfers
    /// @param upToPiece the first piece that must not be sent yet; 0 if the transfer waits for memory
    record Granted(TransferId transfer, int received, long beyond, int upToPiece) implements ToSender {}

    /// One piece.
    record Sent(TransferId transfer, int index, ByteSlice piece) implements ToReceiver {}

    /// The sender of this message has ended the transfer. Never answered.
    record Stopped(TransferId transfer, StopReason reason) implements ToReceiver, ToSender {}
}
