package io.murmur.backup.archive.store;

import io.murmur.storage.failure.FileErrors;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// A [Store] in a bucket of Amazon S3 or a compatible server.
///
/// The files of a backup are small, so four kinds of request are enough: get, put, delete and list. This class sends
/// them with the JDK's HTTP client instead of an SDK. The SDKs of AWS and MinIO would add a second HTTP stack to the
/// jar of every node, and recent AWS SDKs send checksums that other servers reject.
///
/// All four requests are idempotent. They are retried after network errors, timeouts, and replies that indicate a
/// transient error.
public final class S3Store implements Store {

    /// The retry policy for requests.
    ///
    /// @param timeout the time limit for one attempt, including the transfer of the body
    /// @param firstPause the delay before the second attempt. The delay doubles for each further attempt.
    public record Retries(int attempts, Duration timeout, Duration firstPause) {

        public static final Retries DEFAULT = new Retries(7, Duration.ofSeconds(60), Duration.ofMillis(250));
    }

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int FILES_PER_PAGE = 1000;
    private static final Set<Integer> TRANSIENT_STATUS_CODES = Set.of(408, 429, 500, 502, 503, 504);
    private static final int NOT_FOUND = 404;

    private final S3Location location;
    private final S3Signature signature;
    private final Retries retries;
    private final HttpClient http;
    private volatile boolean isVersioned;

    /// @param tls the TLS context; null to trust the JDK's certificate authorities
    public S3Store(
            S3Location location, String region, S3Credentials credentials, @Nullable SSLContext tls, Retries retries) {
        this.location = location;
        this.signature = new S3Signature(credentials, region);
        this.retries = retries;
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        this.http = (tls == null ? client : client.sslContext(tls)).build();
    }

    @Override
    public byte @Nullable [] read(String name) throws IOException {
        HttpResponse<byte[]> reply = sendWithRetries("GET", location.fileUri(name), new byte[0]);
        return isMissing(reply) ? null : requireSuccess(reply, "read", name);
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
        requireSuccess(sendWithRetries("PUT", location.fileUri(name), content), "write", name);
    }

    @Override
    public void delete(String name) throws IOException {
        HttpResponse<byte[]> reply = sendWithRetries("DELETE", location.fileUri(name), new byte[0]);
        if (!isMissing(reply)) {
            requireSuccess(reply, "delete", name);
        }
        // A bucket with versioning keeps the object, and only adds a delete marker.
        if (reply.headers().allValues("x-amz-delete-marker").contains("true")) {
            isVersioned = true;
        }
    }

    @Override
    public boolean keepsDeletedFiles() {
        return isVersioned;
    }

    @Override
    public void list(String directory, Consumer<FileInfo> visitor) throws IOException {
        String token = "";
        do {
            token = listPage(directory, token, visitor);
        } while (!token.isEmpty());
    }

    /// Visits the files on one page of a listing. Returns the token of the next page, or an empty string after the
    /// last page.
    private String listPage(String directory, String token, Consumer<FileInfo> visitor) throws IOException {
        URI uri = location.listingUri(directory, token, FILES_PER_PAGE);
        S3Document page = S3Document.parse(requireSuccess(sendWithRetries("GET", uri, new byte[0]), "list", directory));
        if (page == null || !page.hasTag("ListBucketResult")) {
            throw invalidListing();
        }
        for (S3Document file : page.findAll("Contents")) {
            // Web consoles create empty objects that represent directories.
            if (!file.text("Key").endsWith("/")) {
                visitor.accept(toFileInfo(file));
            }
        }
        boolean hasMore = page.text("IsTruncated").equals("true");
        String nextToken = page.text("NextContinuationToken");
        // Without a new token, the listing would be incomplete or never end.
        if (hasMore && (nextToken.isEmpty() || nextToken.equals(token))) {
            throw invalidListing();
        }
        return hasMore ? nextToken : "";
    }

    private FileInfo toFileInfo(S3Document file) throws IOException {
        String key = file.text("Key");
        if (!key.startsWith(location.prefix())) {
            throw invalidListing();
        }
        try {
            return new FileInfo(
                    key.substring(location.prefix().length()),
                    Long.parseLong(file.text("Size")),
                    Instant.parse(file.text("LastModified")));
        } catch (NumberFormatException | DateTimeParseException malformed) {
            throw invalidListing();
        }
    }

    private IOException invalidListing() {
        return new IOException(
                location.bucketUrl() + " does not respond like an S3 bucket; check --s3-endpoint and --s3-path-style");
    }

    @Override
    public boolean isEmpty() throws IOException {
        List<FileInfo> files = new ArrayList<>();
        // The first page must have no files, and no further page may follow it.
        return listPage("", "", files::add).isEmpty() && files.isEmpty();
    }

    @Override
    public String locate(String name) {
        return location.locate(name);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }

    private HttpResponse<byte[]> sendWithRetries(String method, URI uri, byte[] body) throws IOException {
        try {
            for (int attempt = 1; attempt < retries.attempts(); attempt++) {
                HttpResponse<byte[]> reply = tryRequest(method, uri, body);
                if (reply != null) {
                    return reply;
                }
                Pause.millis(retries.firstPause().toMillis() << (attempt - 1));
            }
            // The last attempt passes on any reply or failure to the caller.
            return sendOnce(method, uri, body);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + location.bucketUrl());
        }
    }

    /// Sends a request once. Returns the reply, or null if the request should be retried.
    private @Nullable HttpResponse<byte[]> tryRequest(String method, URI uri, byte[] body)
            throws IOException, InterruptedException {
        try {
            HttpResponse<byte[]> reply = sendOnce(method, uri, body);
            return TRANSIENT_STATUS_CODES.contains(reply.statusCode())
                            || errorField(reply, "Code").equals("RequestTimeout")
                    ? null
                    : reply;
        } catch (IOException failure) {
            if (isCertificateError(failure)) {
                throw failure;
            }
            return null;
        }
    }

    private HttpResponse<byte[]> sendOnce(String method, URI uri, byte[] body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        signature.headers(method, uri, body, Instant.now()).forEach(request::header);
        // The HTTP client's timeout covers only the headers of the reply, so it would not detect a stalled body.
        Future<HttpResponse<byte[]>> reply = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        try {
            return reply.get(retries.timeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException timedOut) {
            throw unreachable("no reply within " + retries.timeout().toSeconds() + " s", timedOut);
        } catch (ExecutionException failed) {
            throw unreachable(describeFailure(Objects.requireNonNullElse(failed.getCause(), failed)), failed);
        } finally {
            // Abort the request if it is still running. This has no effect on a completed request.
            reply.cancel(true);
        }
    }

    private IOException unreachable(String reason, Exception cause) {
        return new IOException("the S3 store at " + location.bucketUrl() + " cannot be reached: " + reason, cause);
    }

    private static String describeFailure(Throwable failure) {
        if (isCertificateError(failure)) {
            return "its certificate is not accepted (" + failure.getMessage()
                    + "); name its authority with --s3-authorities";
        } else if (failure instanceof ConnectException) {
            return "the host is unknown or refuses connections; check --s3-endpoint and --s3-path-style";
        } else if (failure instanceof SSLException) {
            return "TLS has failed (" + failure.getMessage() + "); a server without TLS needs http://";
        }
        return FileErrors.describe(failure);
    }

    private static boolean isCertificateError(@Nullable Throwable failure) {
        return failure != null && (failure instanceof CertificateException || isCertificateError(failure.getCause()));
    }

    private static boolean isMissing(HttpResponse<byte[]> reply) {
        return reply.statusCode() == NOT_FOUND && !errorField(reply, "Code").equals("NoSuchBucket");
    }

    private static boolean isSuccess(HttpResponse<byte[]> reply) {
        return reply.statusCode() / 100 == 2;
    }

    private static String errorField(HttpResponse<byte[]> reply, String field) {
        S3Document error = isSuccess(reply) ? null : S3Document.parse(reply.body());
        return error == null ? "" : error.text(field);
    }

    /// Returns the body of a successful reply, and throws for any other reply.
    private byte[] requireSuccess(HttpResponse<byte[]> reply, String action, String name) throws IOException {
        if (isSuccess(reply)) {
            return reply.body();
        }
        String code = errorField(reply, "Code");
        String details = ("HTTP " + reply.statusCode() + " " + code + " " + errorField(reply, "Message")).strip();
        throw new IOException("the S3 store refuses to " + action + " " + locate(name) + ": "
                + explainError(reply, code) + " (" + details + ")");
    }

    private String explainError(HttpResponse<byte[]> reply, String code) {
        String region = reply.headers().firstValue("x-amz-bucket-region").orElse(errorField(reply, "Region"));
        if (!region.isEmpty() && !region.equals(signature.region())) {
            return "the bucket is in another region; add --s3-region " + region;
        }
        return switch (code) {
            case "InvalidAccessKeyId" -> "the credentials are wrong: it does not know the access key";
            case "SignatureDoesNotMatch" -> "the credentials are wrong: the secret does not belong to the access key";
            case "ExpiredToken", "InvalidToken" -> "the credentials are wrong: the session token is not valid any more";
            case "AccessDenied" -> "the credentials lack the permission, or are wrong";
            case "NoSuchBucket" -> "the bucket does not exist";
            case "RequestTimeTooSkewed" -> "the clock of this machine differs from that of the store";
            case "QuotaExceeded", "XMinioStorageFull", "XMinioAdminBucketQuotaExceeded", "InsufficientStorage" ->
                "the target is full";
            default ->
                reply.statusCode() >= 500 ? "the store has failed or is full; see its log" : "check the --s3 options";
        };
    }
}
