package io.murmur.backup.aws.credentials;

import io.murmur.backup.aws.AwsHttp;
import io.murmur.backup.aws.AwsReply;
import io.murmur.backup.aws.AwsSettings;
import io.murmur.backup.aws.Hosts;
import io.murmur.backup.aws.TransientFailure;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Gets *container credentials* from the agent of EKS Pod Identity or of ECS.
final class ContainerAgent {

    private static final String RELATIVE_URI = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";
    private static final String FULL_URI = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
    private static final String ECS_AGENT = "http://169.254.170.2";
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final AwsSettings settings;
    private final AwsHttp http;
    private final URI uri;
    private final AwsHttp.Server server;

    private ContainerAgent(AwsSettings settings, AwsHttp http, URI uri, String variable) {
        this.settings = settings;
        this.http = http;
        this.uri = uri;
        // Messages omit the rest of the URL. On ECS, the path is all that is needed to get the credentials.
        String address = uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
        this.server = new AwsHttp.Server("the agent at " + address, variable, TIMEOUT);
    }

    /// Returns the source that the environment names, or null if it names no agent.
    static @Nullable CredentialSource find(AwsSettings settings, AwsHttp http) throws IOException {
        URI uri = address(settings);
        if (uri == null) {
            return null;
        }
        String variable = settings.variable(RELATIVE_URI).isPresent() ? RELATIVE_URI : FULL_URI;
        return new CredentialSource(variable, new ContainerAgent(settings, http, uri, variable)::fetch);
    }

    /// Returns the URL of the credentials, or null if the environment names none.
    static @Nullable URI address(AwsSettings settings) throws IOException {
        Optional<String> relative = settings.variable(RELATIVE_URI);
        if (relative.isPresent()) {
            // Without the slash, the value would continue the host name.
            URI uri = relative.get().startsWith("/") ? parse(ECS_AGENT + relative.get()) : null;
            if (uri == null) {
                throw new IOException(RELATIVE_URI + " must be the path of a URL, beginning with /");
            }
            return uri;
        }
        Optional<String> full = settings.variable(FULL_URI);
        if (full.isEmpty()) {
            return null;
        }
        URI uri = parse(full.get());
        if (uri == null) {
            throw new IOException(FULL_URI + " must be a URL that begins with http:// or https://");
        } else if (uri.getScheme().equals("http") && !Hosts.isLocal(uri.getHost())) {
            throw new IOException(FULL_URI + " needs https:// for the host " + uri.getHost() + "; plain HTTP is allowed"
                    + " only for localhost, loopback addresses, and the addresses of the ECS and EKS agents");
        }
        return uri;
    }

    private static @Nullable URI parse(String url) {
        try {
            URI uri = URI.create(url);
            return url.matches("https?://.*") && uri.getHost() != null && uri.getPort() <= 0xFFFF ? uri : null;
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private Issued fetch() throws IOException {
        AwsReply reply = http.send(server, "GET", uri, authorization(), new byte[0]);
        CredentialsJson json = CredentialsJson.parse(reply.body());
        if (!reply.isSuccess()) {
            // The agent of ECS reports errors in JSON, and that of EKS as plain text.
            String reason = json == null
                    ? new String(reply.body(), StandardCharsets.UTF_8)
                    : json.text("code") + json.text("Code") + " " + json.text("message") + json.text("Message");
            String message = server.name() + " refuses the request (" + reply.quote(reason, List.of()) + ")";
            throw reply.isTransient() ? new TransientFailure(message, null) : new IOException(message);
        } else if (json == null) {
            throw new IOException("the reply of " + server.name() + " is not a JSON object");
        }
        return json.toIssued("Token", reply.date().orElseGet(http::now));
    }

    private Map<String, String> authorization() throws IOException {
        Optional<String> file = settings.variable("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE");
        String token = file.isPresent()
                ? TokenFile.read(settings.path(file.get()))
                : settings.variable("AWS_CONTAINER_AUTHORIZATION_TOKEN").orElse("");
        // The HTTP client would reject such a header with a message that contains it.
        if (!token.matches("[ -~]*")) {
            throw new IOException("the authorization token contains line breaks or unprintable characters");
        }
        return token.isEmpty() ? Map.of() : Map.of("authorization", token);
    }
}
