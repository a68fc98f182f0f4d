package io.murmur.backup.aws;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Signs requests with AWS Signature Version 4.
///
/// @param service `s3` or `sts`
public record AwsSignature(AwsCredentials credentials, String region, String service) {

    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// Returns `ownHeaders` and the headers that authorize a request.
    ///
    /// @param uri the URL of the request. Its path and query must be escaped with [#escape], its query must be
    ///     sorted by name, and it must not contain a default port.
    /// @param ownHeaders further headers to sign, with names in lower case
    public Map<String, String> sign(String method, URI uri, Map<String, String> ownHeaders, byte[] body, Instant now) {
        String timestamp = TIMESTAMP_FORMAT.format(now);
        String bodyHash = sha256Hex(body);
        SortedMap<String, String> headers = new TreeMap<>(ownHeaders);
        headers.put("host", uri.getRawAuthority());
        headers.put("x-amz-content-sha256", bodyHash);
        headers.put("x-amz-date", timestamp);
        if (method.equals("PUT")) {
            // A bucket with Object Lock rejects uploads that lack this header.
            headers.put("content-md5", md5Base64(body));
        }
        if (credentials.sessionToken() != null) {
            headers.put("x-amz-security-token", credentials.sessionToken());
        }
        String signedHeaders = String.join(";", headers.keySet());
        StringBuilder canonicalHeaders = new StringBuilder();
        headers.forEach((name, value) ->
                canonicalHeaders.append(name).append(':').append(value).append('\n'));
        String query = Objects.requireNonNullElse(uri.getRawQuery(), "");
        String canonicalRequest =
                String.join("\n", method, uri.getRawPath(), query, canonicalHeaders, signedHeaders, bodyHash);

        List<String> scopeParts =
                List.of(timestamp.substring(0, timestamp.indexOf('T')), region, service, "aws4_request");
        String scope = String.join("/", scopeParts);
        // Derive the signing key from the secret, with one HMAC for each part of the scope.
        byte[] key = utf8("AWS4" + credentials.secret());
        for (String scopePart : scopeParts) {
            key = hmac(key, scopePart);
        }
        byte[] signature = hmac(key, String.join("\n", ALGORITHM, timestamp, scope, sha256Hex(utf8(canonicalRequest))));
        headers.put(
                "authorization",
                ALGORITHM + " Credential=" + credentials.keyId() + "/" + scope + ", SignedHeaders=" + signedHeaders
                        + ", Signature=" + HexFormat.of().formatHex(signature));
        // The HTTP client adds this header itself.
        headers.remove("host");
        return headers;
    }

    /// Escapes all but the unreserved characters of RFC 3986.
    public static String escape(String text) {
        // URLEncoder follows the rules of HTML forms, which differ for the space, `*` and `~`.
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    /// Returns the MD5 hash in the form that S3 expects in headers.
    public static String md5Base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(digest("MD5", bytes));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String sha256Hex(byte[] bytes) {
        return HexFormat.of().formatHex(digest("SHA-256", bytes));
    }

    private static byte[] digest(String algorithm, byte[] bytes) {
        try {
            return MessageDigest.getInstance(algorithm).digest(bytes);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has " + algorithm, impossible);
        }
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(utf8(text));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has HMAC-SHA256", impossible);
        }
    }
}
