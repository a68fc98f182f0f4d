package io.murmur.backup.archive.store;

import io.murmur.backup.aws.AwsSignature;
import io.murmur.backup.aws.Endpoint;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The location of a backup target in an S3 store. It builds the URLs of requests.
///
/// @param bucketUrl the URL of the bucket, without a trailing `/`
/// @param prefix the common prefix of all object names. It is empty or ends with `/`.
public record S3Location(String bucketUrl, String bucket, String prefix) {

    public static final String SCHEME = "s3://";

    /// Matches `s3://bucket/a/b`. Group 1 is the bucket, and group 2 is the path, which may have no `.` or `..`
    /// segment.
    private static final Pattern TARGET =
            Pattern.compile("s3://([A-Za-z0-9][A-Za-z0-9._-]*)((?:/(?!\\.\\.?(?:/|$))[^/]+)*)/?");
    /// Matches an IP address or a name without dots, such as `localhost`. A bucket name cannot be put in front of
    /// such a host.
    private static final Pattern HOST_WITHOUT_SUBDOMAINS = Pattern.compile("[0-9.]+|\\[.*|[^.]+");

    /// Parses a target of the form `s3://bucket/prefix`.
    ///
    /// @param pathStyle whether to put the bucket name into the path even if it could be part of the host name
    /// @throws IllegalArgumentException if the target is malformed. The message is meant for the user.
    public static S3Location parse(String target, Endpoint endpoint, boolean pathStyle) {
        Matcher targetParts = TARGET.matcher(target);
        if (!targetParts.matches()) {
            throw new IllegalArgumentException(target + " does not have the form s3://BUCKET/PREFIX");
        }
        String bucket = targetParts.group(1);
        boolean isBucketInPath = pathStyle
                || !endpoint.path().isEmpty()
                || HOST_WITHOUT_SUBDOMAINS.matcher(endpoint.host()).matches()
                || !bucket.matches("[a-z0-9-]*[a-z0-9]");
        String prefix =
                targetParts.group(2).isEmpty() ? "" : targetParts.group(2).substring(1) + "/";
        String bucketUrl = isBucketInPath
                ? endpoint.url() + "/" + bucket
                : endpoint.scheme() + "://" + bucket + "." + endpoint.host() + endpoint.port();
        return new S3Location(bucketUrl, bucket, prefix);
    }

    URI fileUri(String name) {
        return URI.create(bucketUrl + "/" + AwsSignature.escape(prefix + name).replace("%2F", "/"));
    }

    /// Returns the URL for one page of a listing.
    ///
    /// @param token the continuation token of the previous page; empty for the first page
    URI listingUri(String directory, String token, int filesMax) {
        // The parameters are in alphabetical order, as the signature requires.
        String tokenParameter = token.isEmpty() ? "" : "continuation-token=" + AwsSignature.escape(token) + "&";
        return URI.create(bucketUrl + "/?" + tokenParameter + "list-type=2&max-keys=" + filesMax + "&prefix="
                + AwsSignature.escape(prefix + directory));
    }

    String locate(String name) {
        return SCHEME + bucket + "/" + prefix + name;
    }
}
