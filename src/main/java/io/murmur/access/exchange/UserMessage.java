package io.murmur.access.exchange;

import io.murmur.access.rules.UserTable;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Message;

/// The messages with which nodes synchronize their users. The node that starts an exchange chooses the `correlation`
/// for all of its messages.
public sealed interface UserMessage extends Message {

    long correlation();

    /// Asks whether the receiver has the same users. The receiver always replies with a [Tell].
    ///
    /// @param hash the [UserExchange#hashOf] the sender's users
    record Compare(long correlation, long hash) implements UserMessage {

        public void writeTo(BytesWriter out) {
            out.i64(correlation).i64(hash);
        }

        /// Decodes the message.
        ///
        /// @throws MalformedBytes if the bytes are not valid
        public static Compare readFrom(BytesReader in) {
            return new Compare(in.i64(), in.i64());
        }
    }

    /// Carries changes of users.
    ///
    /// @param isAll whether `users` is the sender's whole table, so that the receiver can see what the sender lacks
    record Tell(long correlation, boolean isAll, UserTable users) implements UserMessage {

        public void writeTo(BytesWriter out) {
            out.i64(correlation).u8(isAll ? 1 : 0).raw(users.encoded());
        }

        /// Decodes the message.
        ///
        /// @throws MalformedBytes if the bytes are not valid
        public static Tell readFrom(BytesReader in) {
            long correlation = in.i64();
            int all = in.u8();
            if (all > 1) {
                throw new MalformedBytes("a flag is " + all);
            }
            return new Tell(correlation, all == 1, UserTable.readFrom(in));
        }
    }
}
