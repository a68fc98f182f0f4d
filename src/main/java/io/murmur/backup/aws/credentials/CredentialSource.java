package io.murmur.backup.aws.credentials;

import io.murmur.backup.aws.Retries;
import io.murmur.backup.aws.TransientFailure;
import io.murmur.storage.failure.FileErrors;
import java.io.IOException;

/// A place that supplies credentials, such as a file or a server.
public final class CredentialSource {

    private final String name;
    private final Retries.Attempt<Issued> fetcher;

    /// @param name the name for messages, such as "the profile backup"
    CredentialSource(String name, Retries.Attempt<Issued> fetcher) {
        this.name = name;
        this.fetcher = fetcher;
    }

    /// Makes one attempt to get the current credentials. The message of a failure names this source.
    ///
    /// @throws TransientFailure if another attempt may succeed
    Issued fetch() throws IOException {
        try {
            return fetcher.run();
        } catch (IOException failure) {
            String message = "cannot get S3 credentials from " + name + ": " + FileErrors.describe(failure);
            throw failure instanceof TransientFailure
                    ? new TransientFailure(message, failure)
                    : new IOException(message, failure);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
