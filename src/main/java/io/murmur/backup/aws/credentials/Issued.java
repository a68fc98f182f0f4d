package io.murmur.backup.aws.credentials;

import io.murmur.backup.aws.AwsCredentials;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;

/// Credentials that a source has just supplied.
///
/// @param renewAfter how long to use them before the source is asked again
record Issued(AwsCredentials credentials, Duration renewAfter) {

    /// How long before their expiry credentials are renewed. The issuer may be down for this long without any effect.
    private static final Duration MARGIN = Duration.ofMinutes(10);

    private static final Duration NEVER = Duration.ofDays(3650);

    static Issued permanent(AwsCredentials credentials) {
        return new Issued(credentials, NEVER);
    }

    /// @param expiration the time of expiry in the format of RFC 3339; empty if the credentials do not expire
    /// @param now the current time, if possible according to the issuer's clock
    static Issued until(AwsCredentials credentials, String expiration, Instant now) throws IOException {
        if (expiration.isEmpty()) {
            return permanent(credentials);
        }
        Duration lifetime;
        try {
            lifetime = Duration.between(now, OffsetDateTime.parse(expiration).toInstant());
        } catch (DateTimeParseException malformed) {
            throw new IOException("the Expiration is not a time such as 2026-01-31T12:00:00Z", malformed);
        }
        if (lifetime.compareTo(NEVER) > 0) {
            return permanent(credentials);
        }
        boolean isShort = lifetime.compareTo(MARGIN.multipliedBy(2)) < 0;
        return new Issued(credentials, isShort ? lifetime.dividedBy(2) : lifetime.minus(MARGIN));
    }
}
