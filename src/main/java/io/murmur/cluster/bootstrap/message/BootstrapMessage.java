package io.murmur.cluster.bootstrap.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.Texts;
import io.murmur.machine.Message;

/// The request and the reply of the bootstrap protocol.
///
/// Nodes are addressed by their configured names, because their ids are not known yet. A request goes to the address
/// that is configured for [Request#to], and the reply goes to [Request#replyTo]. The encoding is specified in
/// `src/main/java/io/murmur/cluster/FORMATS.md`, "Bootstrap messages".
public sealed interface BootstrapMessage extends Message {

    /// Asks a node for its identity and its bootstrap phase.
    ///
    /// @param to the name of the intended receiver; a wrong address may lead to another node
    /// @param round a random number of the sender, which the reply echoes
    /// @param hasNews whether the sender's state has changed, so that the receiver should poll it at once and not
    ///     in its next round
    /// @param replyTo the sender's node-to-node "host:port", because the receiver may not know the sender
    record Request(String to, Introduction from, long round, boolean hasNews, String replyTo)
            implements BootstrapMessage {

        /// The maximum length of `replyTo`. It exceeds the length of any host name with a port.
        private static final int REPLY_TO_LENGTH_MAX = 300;

        public void writeTo(BytesWriter out) {
            from.writeTo(out.i64(round));
            Texts.write(out, to);
            out.u8(hasNews ? 1 : 0);
            Texts.write(out, replyTo);
        }

        /// Decodes a request.
        ///
        /// @throws MalformedBytes when the bytes are not a request
        public static Request readFrom(BytesReader in) {
            long round = in.i64();
            Introduction from = Introduction.readFrom(in);
            String to = Texts.read(in);
            int hasNews = in.u8();
            String replyTo = Texts.read(in);
            if (hasNews > 1 || replyTo.isEmpty() || replyTo.length() > REPLY_TO_LENGTH_MAX) {
                throw new MalformedBytes("a request has the flag " + hasNews + " and " + replyTo.length()
                        + " characters in its reply address; they must be 0 or 1, and 1 to " + REPLY_TO_LENGTH_MAX);
            } else if (replyTo.chars().anyMatch(Character::isISOControl)) {
                // The address is logged, so it must not contain line breaks.
                throw new MalformedBytes("a request has control characters in its reply address");
            }
            return new Request(to, from, round, hasNews == 1, replyTo);
        }
    }

    /// The reply, with the sender's identity, its configuration and its durable phase.
    ///
    /// @param requestedName the request's [Request#to], even if the sender has another name
    /// @param round the request's [Request#round]
    record Answer(String requestedName, Introduction from, ClusterTerms terms, BootstrapPhase phase, long round)
            implements BootstrapMessage {

        public void writeTo(BytesWriter out) {
            from.writeTo(out.i64(round));
            Texts.write(out, requestedName);
            terms.writeTo(out);
            phase.writeTo(out);
        }

        /// Decodes a reply.
        ///
        /// @throws MalformedBytes when the bytes are not a reply
        public static Answer readFrom(BytesReader in) {
            long round = in.i64();
            Introduction from = Introduction.readFrom(in);
            return new Answer(Texts.read(in), from, ClusterTerms.readFrom(in), BootstrapPhase.readFrom(in), round);
        }
    }
}
