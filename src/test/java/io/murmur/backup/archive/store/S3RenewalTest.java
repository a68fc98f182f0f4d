package io.murmur.backup.archive.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.aws.AwsHttp;
import io.murmur.backup.aws.AwsSettings;
import io.murmur.backup.aws.Endpoint;
import io.murmur.backup.aws.MockAws;
import io.murmur.backup.aws.Retries;
import io.murmur.backup.aws.credentials.CredentialChain;
import io.murmur.backup.aws.credentials.RenewingCredentials;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests how the requests of the S3 client renew credentials, with clocks that the test controls.
final class S3RenewalTest {

    private final MockAws mock = new MockAws(null);
    private final AtomicLong nanos = new AtomicLong();

    S3RenewalTest() throws IOException {
        mock.acceptToken("token-of-pod");
    }

    @AfterEach
    void stop() {
        mock.close();
    }

    private S3Store store(Duration clockError) throws IOException {
        AwsSettings aws = new AwsSettings(
                Map.of(
                        "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                        mock.url("/agent"),
                        "AWS_CONTAINER_AUTHORIZATION_TOKEN",
                        "token-of-pod"),
                null);
        AwsHttp http = new AwsHttp(aws, null, InstantSource.offset(InstantSource.system(), clockError));
        Retries retries = new Retries(3, Duration.ZERO);
        S3Location location = S3Location.parse("s3://bucket", Endpoint.parse("S3", mock.url("/s3")), false);
        return new S3Store(
                new S3Store.Settings(location, "us-east-1", S3Encryption.NONE, retries, S3Store.DEFAULT_TIMEOUT),
                new RenewingCredentials(new CredentialChain(aws, "us-east-1", http).choose(), retries, nanos::get),
                http);
    }

    @Test
    void renewsInTimeThoughTheLocalClockIsWrong() throws IOException {
        for (int hours : List.of(-30, 30)) {
            try (S3Store store = store(Duration.ofHours(hours))) {
                store.write("f", new byte[0]);
                nanos.addAndGet(Duration.ofMinutes(40).toNanos());
                store.write("f", new byte[0]);
                mock.expireCredentials();
                nanos.addAndGet(Duration.ofMinutes(15).toNanos());
                store.write("f", new byte[0]);
            }
        }
        assertEquals(4, mock.issued());
        assertEquals(0, mock.refusedAsExpired());
        // Only the first request of each store had the wrong time.
        assertEquals(8, mock.requestsTo("/s3").size());
    }

    @Test
    void renewsOnlyOnceForARequest() throws IOException {
        mock.before("GET", () -> {
            mock.expireCredentials();
            mock.before("GET", mock::expireCredentials);
        });
        try (S3Store store = store(Duration.ZERO)) {
            Exception failure = assertThrows(IOException.class, () -> store.read("f"));
            assertTrue(failure.toString().contains("ExpiredToken"), failure::toString);
        }
        assertEquals(2, mock.issued());
    }

    @Test
    void reportsWhyARenewalHasFailed() throws IOException {
        try (S3Store store = store(Duration.ZERO)) {
            store.write("f", new byte[0]);
            mock.expireCredentials();
            mock.failIssuer(3);
            Exception failure = assertThrows(IOException.class, () -> store.read("f"));
            assertTrue(
                    failure.toString().matches(".*ExpiredToken.*the renewal has failed: .*the agent at .*HTTP 503.*"),
                    failure::toString);
        }
    }
}
