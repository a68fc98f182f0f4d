package io.murmur.backup.aws.credentials;

import io.murmur.backup.aws.AwsCredentials;
import io.murmur.backup.aws.AwsHttp;
import io.murmur.backup.aws.AwsReply;
import io.murmur.backup.aws.AwsSettings;
import io.murmur.backup.aws.AwsSignature;
import io.murmur.backup.aws.Endpoint;
import io.murmur.backup.aws.TransientFailure;
import io.murmur.backup.aws.XmlElement;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A client of the Security Token Service, which issues the temporary credentials of a role.
final class Sts {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Map<String, String> FORM_HEADERS =
            Map.of("content-type", "application/x-www-form-urlencoded; charset=utf-8");

    private final AwsHttp http;
    private final String region;
    private final URI uri;
    private final AwsHttp.Server server;

    /// @param bucketRegion the region to use if `settings` name none. They take precedence, because they name the
    ///     region of the pod, which may be unable to reach STS in another region.
    Sts(AwsSettings settings, String bucketRegion, AwsHttp http) throws IOException {
        this.http = http;
        this.region = settings.region().orElse(bucketRegion);
        if (!AwsSettings.isRegion(region)) {
            throw new IOException("'" + region + "' is not the name of an STS region");
        }
        Endpoint endpoint;
        try {
            endpoint = Endpoint.parse("STS", settings.endpoint("sts", region));
        } catch (IllegalArgumentException malformed) {
            throw new IOException(malformed.getMessage(), malformed);
        }
        this.uri = URI.create(endpoint.url() + (endpoint.path().isEmpty() ? "/" : ""));
        this.server = new AwsHttp.Server("STS at " + endpoint.url(), "AWS_REGION and AWS_ENDPOINT_URL_STS", TIMEOUT);
    }

    URI uri() {
        return uri;
    }

    /// Exchanges the token in a file for credentials. The request needs no signature.
    ///
    /// @param role the parameters that describe the role and the session
    Issued assumeRoleWithWebIdentity(Map<String, String> role, Path tokenFile) throws IOException {
        String token = TokenFile.read(tokenFile);
        String escaped = AwsSignature.escape(token);
        String form = form("AssumeRoleWithWebIdentity", role) + "&WebIdentityToken=" + escaped;
        return read(
                http.send(server, "POST", uri, FORM_HEADERS, form.getBytes(StandardCharsets.UTF_8)),
                List.of(token, escaped));
    }

    /// Exchanges the credentials of `source` for those of a role.
    ///
    /// @param role the parameters that describe the role and the session
    Issued assumeRole(Map<String, String> role, CredentialSource source) throws IOException {
        AwsSignature signature = new AwsSignature(source.fetch().credentials(), region, "sts");
        byte[] form = form("AssumeRole", role).getBytes(StandardCharsets.UTF_8);
        return read(http.sendSigned(server, signature, "POST", uri, FORM_HEADERS, form), List.of());
    }

    private static String form(String action, Map<String, String> parameters) {
        return "Action=" + action + "&Version=2011-06-15&"
                + parameters.entrySet().stream()
                        .map(parameter -> parameter.getKey() + "=" + AwsSignature.escape(parameter.getValue()))
                        .collect(Collectors.joining("&"));
    }

    private Issued read(AwsReply reply, List<String> secrets) throws IOException {
        if (!reply.isSuccess()) {
            String message = server.name() + " refuses the request (" + reply.describeError(secrets) + ")";
            throw reply.isTransient() ? new TransientFailure(message, null) : new IOException(message);
        }
        XmlElement result = XmlElement.parse(reply.body());
        if (result == null || result.findAll("Credentials").isEmpty()) {
            throw new IOException("the reply of " + server.name() + " has no credentials; check AWS_ENDPOINT_URL_STS");
        }
        return Issued.until(
                AwsCredentials.of(
                        result.text("AccessKeyId"), result.text("SecretAccessKey"), result.text("SessionToken")),
                result.text("Expiration").strip(),
                reply.date().orElseGet(http::now));
    }
}
