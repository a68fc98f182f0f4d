package io.murmur.transport.tls;

/// A problem with the certificate of a node.
///
/// @param message a message for the operator that says what is wrong and what to do
public record Flaw(Reason reason, Effect effect, String message) {

    /// The kind of problem.
    public enum Reason {
        /// A file is missing or damaged, or the key belongs to another certificate.
        FILES,
        /// The validity period of the certificate has ended.
        EXPIRED,
        /// The validity period of the certificate has not begun.
        EARLY,
        /// The certificate does not name the node's host.
        HOST,
        /// The certificate does not chain to a trusted authority.
        AUTHORITY,
        /// The key usage of the certificate does not allow this kind of connection.
        PURPOSE
    }

    /// The consequence of using the certificate despite the problem.
    public enum Effect {
        /// Connections fail.
        REFUSED,
        /// Some connections may fail, or connections will fail once TLS is required.
        DOUBTFUL,
        /// The node cannot know the consequence, because its clients may trust other authorities than it does.
        /// The problem only prevents the certificate from replacing a better one.
        UNKNOWN
    }
}
