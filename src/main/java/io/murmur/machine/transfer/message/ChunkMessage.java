package io.murmur.machine.transfer.message;

import io.murmur.bytes.ByteSlice;
import io.murmur.machine.Message;

/// The messages between sender and receiver of a large message. They may be lost, duplicated, reordered or
/// delayed for days.
public sealed interface ChunkMessage extends Message {

    TransferId transfer();

    /// The messages from a sender to a receiver.
    sealed interface ToReceiver extends ChunkMessage {}

    /// The messages from a receiver to a sender.
    sealed interface ToSender extends ChunkMessage {}

    /// Offers a message. Its pieces are sent only after a grant. The offer is resent while there is no reply.
    ///
    /// @param targetBoot the boot number of the receiving process
    /// @param bytes the length of the message, at least 1
    /// @param pieceBytes the length of each piece except the last, at least [#PIECE_BYTES_MIN]
    /// @param checksum the CRC32C of the message
    /// @param remainingMillis the time after which the message is useless; [#UNLIMITED] if there is no limit
    record Offered(TransferId transfer, long targetBoot, int bytes, int pieceBytes, int checksum, int remainingMillis)
            implements ToReceiver {

        /// The minimum size of a piece. With smaller pieces, the headers would be longer than the content.
        public static final int PIECE_BYTES_MIN = 1024;

        /// The remaining time of a message without a deadline.
        public static final int UNLIMITED = -1;

        /// Returns the number of pieces.
        public int pieceCount() {
            return (bytes - 1) / pieceBytes + 1;
        }

        /// Returns the length of the piece `index`.
        public int lengthOf(int index) {
            return index == pieceCount() - 1 ? bytes - index * pieceBytes : pieceBytes;
        }

        /// Returns the same offer with another remaining time.
        public Offered withRemainingMillis(int millis) {
            return new Offered(transfer, targetBoot, bytes, pieceBytes, checksum, millis);
        }
    }

    /// Reports which pieces were received, and which may be sent.
    ///
    /// @param received the number of pieces received without a gap, from the first; if that is all pieces, the
    ///     message is complete
    /// @param beyond the pieces received after the gap: bit i stands for piece `received` + 1 + i. Only senders of
    ///     earlier versions need it. They treat all other pieces as in flight, which would block their other
    ///     transfers
    /// @param upToPiece the first piece that must not be sent yet; 0 if the transfer waits for memory
    record Granted(TransferId transfer, int received, long beyond, int upToPiece) implements ToSender {}

    /// Carries one piece of the message.
    record Sent(TransferId transfer, int index, ByteSlice piece) implements ToReceiver {}

    /// The node that sends this message has ended the transfer. There is never a reply.
    record Stopped(TransferId transfer, StopReason reason) implements ToReceiver, ToSender {}
}
