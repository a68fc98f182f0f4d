package io.murmur.backup.archive.store;

import java.net.URI;
import java.util.Objects;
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
    /// Matches `https://host:port`. The groups are the scheme, the host and the optional `:port`.
    private static final Pattern ENDPOINT =
            Pattern.compile("(https?)://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?/?");
    /// Matches an IP address or a name without dots, such as `localhost`. A bucket name cannot be put in front of
    /// such a host.
    private static final Pattern HOST_WITHOUT_SUBDOMAINS = Pattern.compile("[0-9.]+|\\[.*|[^.]+");

    /// Parses a target of the form `s3://bucket/prefix`.
    ///
    /// @param pathStyle whether to put the bucket name into the path even if it could be part of the host name
    /// @throws IllegalArgumentException if the target or the endpoint is malformed. The message is meant for the
    ///     user.
    public static S3Location parse(String target, String endpoint, boolean pathStyle) {
        Matcher targetParts = TARGET.matcher(target);
        if (!targetParts.matches()) {
            throw new IllegalArgumentException(target + " does not have the form s3://BUCKET/PREFIX");
        }
        Matcher endpointParts = ENDPOINT.matcher(endpoint);
        if (!endpointParts.matches()
                || URI.create(endpoint).getHost() == null
                || URI.create(endpoint).getPort() > 0xFFFF) {
            throw new IllegalArgumentException("the S3 endpoint must have the form https://HOST or http://HOST:PORT");
        }
        String scheme = endpointParts.group(1);
        String port = Objects.requireNonNullElse(endpointParts.group(3), "");
        // Omit a default port. The HTTP client omits it from the Host header, which the signature covers.
        String host = endpointParts.group(2) + (port.equals(scheme.equals("https") ? ":443" : ":80") ? "" : port);
        String bucket = targetParts.group(1);
        boolean isBucketInPath = pathStyle
                || HOST_WITHOUT_SUBDOMAINS.matcher(endpointParts.group(2)).matches()
                || !bucket.matches("[a-z0-9-]*[a-z0-9]");
        String prefix =
                targetParts.group(2).isEmpty() ? "" : targetParts.group(2).substring(1) + "/";
        return new S3Location(
                scheme + "://" + (isBucketInPath ? host + "/" + bucket : bucket + "." + host), bucket, prefix);
    }

    URI fileUri(String name) {
        return URI.create(bucketUrl + "/" + S3Signature.escape(prefix + name).replace("%2F", "/"));
    }

    /// Returns the URL for one page of a listing.
    ///
    /// @param token the continuation token of the previous page; empty for the first page
    URI listingUri(String directory, String token, int filesMax) {
        // The parameters are in alphabetical order, as the signature requires.
        String tokenParameter = token.isEmpty() ? "" : "continuation-token=" + S3Signature.escape(token) + "&";
        return URI.create(bucketUrl + "/?" + tokenParameter + "list-type=2&max-keys=" + filesMax + "&prefix="
                + S3Signature.escape(prefix + directory));
    }

    String locate(String name) {
        return SCHEME + bucket + "/" + prefix + name;
    }
}
