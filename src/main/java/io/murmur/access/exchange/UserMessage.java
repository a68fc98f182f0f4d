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

    /// Asks whether the receiver has the same users. The receiver always replies with a [Table].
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
    sealed interface Table extends UserMessage {

        /// Returns whether [#users] is the sender's whole table, so that the receiver can see what the sender lacks.
        boolean isAll();

        UserTable users();

        /// Returns the message that can carry `users`.
        static Table of(long correlation, boolean isAll, UserTable users) {
            return users.hasRights() ? new TellRights(correlation, isAll, users) : new Tell(correlation, isAll, users);
        }

        default void writeTo(BytesWriter out) {
            out.i64(correlation()).u8(isAll() ? 1 : 0).raw(users().encoded());
        }
    }

    /// A [Table] that all releases can read.
    record Tell(long correlation, boolean isAll, UserTable users) implements Table {

        /// Decodes the message.
        ///
        /// @throws MalformedBytes if the bytes are not valid
        public static Tell readFrom(BytesReader in) {
            return new Tell(in.i64(), readFlag(in), UserTable.readFrom(in, false));
        }
    }

    /// A [Table] for which [UserTable#hasRights] is true.
    record TellRights(long correlation, boolean isAll, UserTable users) implements Table {

        /// Decodes the message.
        ///
        /// @throws MalformedBytes if the bytes are not valid
        public static TellRights readFrom(BytesReader in) {
            return new TellRights(in.i64(), readFlag(in), UserTable.readFrom(in, true));
        }
    }

    private static boolean readFlag(BytesReader in) {
        int flag = in.u8();
        if (flag > 1) {
            throw new MalformedBytes("a flag is " + flag);
        }
        return flag == 1;
    }
}
