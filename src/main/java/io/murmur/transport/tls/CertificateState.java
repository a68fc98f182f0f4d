package io.murmur.transport.tls;

import java.util.List;
import java.util.Set;

/// The status of a node's certificates at one moment.
///
/// @param secondsLeft the time until the node's certificate, an intermediate certificate or its authority expires.
///     Negative after expiry, and NaN if the node has no certificate
/// @param isRefused whether the files have changed and their new contents were rejected
/// @param reasons the problems of the certificates in use and of rejected files
/// @param errors the messages that describe these problems
/// @param warnings a message for each certificate that will expire soon
public record CertificateState(
        double secondsLeft, boolean isRefused, Set<Flaw.Reason> reasons, List<String> errors, List<String> warnings) {

    public CertificateState {
        reasons = Set.copyOf(reasons);
        errors = List.copyOf(errors);
        warnings = List.copyOf(warnings);
    }
}
