package io.murmur.server.http;

import io.murmur.access.Audit;
import io.murmur.access.Users;
import io.murmur.access.rules.Refusal;
import io.murmur.access.rules.User;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/// Authenticates and authorizes each HTTP request before [HttpRoutes] handles it. Writes refusals, and requests
/// that change the cluster, to the audit log.
///
/// A client logs in with every request, using Basic authentication (RFC 7617). The user needs permission for the
/// Redis command that is most similar to the page. The pages under `/health/` need no login. See "HTTP and
/// bin/murmur" in `src/docs/operate/security.md`.
final class HttpAccess {

    /// The attribute of a request whose client has proved to know a password. Its value is the name of the user.
    static final AttributeKey<String> AUTHENTICATED_USER = AttributeKey.create("authenticated-user", String.class);

    private static final String HEALTH_PATH_PREFIX = "/health/";
    private static final String AUTHORIZATION = "Authorization";
    private static final String SCHEME = "Basic ";
    private static final RawHeader CHALLENGE =
            RawHeader.create("WWW-Authenticate", "Basic realm=\"murmur\", charset=\"UTF-8\"");

    /// How the audit line of a POST request begins. With any other status, the node has not attempted the action.
    private static final Map<Integer, String> OUTCOMES_BY_STATUS = Map.of(200, "", 409, "not done: ", 500, "failed: ");

    private static final List<String> POSITIONAL_PARAMETERS = List.of("action", "word");

    private record Login(String name, String password) {}

    private final Users users;
    private final NodeView view;
    private final BrowserGuard browserGuard;

    HttpAccess(Users users, NodeView view, BrowserGuard browserGuard) {
        this.users = users;
        this.view = view;
        this.browserGuard = browserGuard;
    }

    /// Passes the request to `handler` if its user has permission. Otherwise returns an error response.
    CompletionStage<HttpResponse> handle(
            HttpRequest request, Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
        User defaultUser = users.find(User.DEFAULT);
        // A request without credentials acts as the default user, if that user is enabled and needs no password.
        User anonymousUser =
                defaultUser != null && defaultUser.isEnabled() && defaultUser.needsNoPassword() ? defaultUser : null;
        if (request.getUri().path().startsWith(HEALTH_PATH_PREFIX)) {
            return handler.apply(request).thenApply(this::withProcessHeader);
        }
        HttpResponse browserRejection = browserGuard.rejection(request, anonymousUser != null);
        if (browserRejection != null) {
            return CompletableFuture.completedFuture(browserRejection);
        }
        if (anonymousUser != null && anonymousUser.isUnlimited()) {
            return handleAs(anonymousUser, request, handler);
        }
        String header = request.getHeader(AUTHORIZATION).map(HttpHeader::value).orElse(null);
        Login login = header == null ? null : parseLogin(header);
        // A malformed header is rejected. It does not fall back to the anonymous user.
        CompletionStage<@Nullable User> authenticatedUser = login == null
                ? CompletableFuture.completedFuture(header == null ? anonymousUser : null)
                : users.login(login.name(), login.password().getBytes(StandardCharsets.UTF_8));
        return authenticatedUser
                .thenCompose(user -> {
                    if (user == null) {
                        return CompletableFuture.completedFuture(unauthorized(
                                request, header != null, login == null ? "" : users.nameForLog(login.name())));
                    }
                    HttpResponse refusal = refusal(request, user);
                    HttpRequest admitted =
                            user.needsNoPassword() ? request : request.addAttribute(AUTHENTICATED_USER, user.name());
                    return refusal == null
                            ? handleAs(user, admitted, handler)
                            : CompletableFuture.completedFuture(refusal);
                })
                .exceptionally(HttpAccess::errorResponse);
    }

    private CompletionStage<HttpResponse> handleAs(
            User user, HttpRequest request, Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
        CompletionStage<HttpResponse> pending = handler.apply(request);
        if (!request.method().equals(HttpMethods.POST)) {
            return pending;
        }
        return pending.thenApply(response -> {
            String outcome = OUTCOMES_BY_STATUS.get(response.status().intValue());
            if (outcome != null) {
                users.audit().recordAction(user.name(), addressOf(request), outcome + describe(request));
            }
            return response;
        });
    }

    /// Describes a request much like the command that has sent it, for example `plan leave n3`.
    private static String describe(HttpRequest request) {
        return request.getUri().path().substring(1)
                + request.getUri().query().toList().stream()
                        .filter(parameter -> !parameter.first().equals("cluster"))
                        .map(parameter -> POSITIONAL_PARAMETERS.contains(parameter.first())
                                ? " " + parameter.second()
                                : " " + parameter.first() + "=" + parameter.second())
                        .map(HttpAccess::withoutLogin)
                        .collect(Collectors.joining());
    }

    /// Hides the user and the password of an address. A link with them is refused, but the attempt is logged.
    private static String withoutLogin(String word) {
        int end = word.lastIndexOf('@');
        int scheme = word.indexOf("://");
        return end < 0
                ? word
                : (scheme >= 0 && scheme < end ? word.substring(0, scheme + 3) : " ") + "..." + word.substring(end);
    }

    /// Adds the header [HttpServer#PROCESS_HEADER] to a health response.
    private HttpResponse withProcessHeader(HttpResponse health) {
        NodeView.Identity self = view.identity();
        return health.addHeader(
                RawHeader.create(HttpServer.PROCESS_HEADER, HttpServer.processHeaderValue(self.id(), self.boot())));
    }

    /// Parses an `Authorization` header. Returns null if it does not contain a user name and a password.
    private static @Nullable Login parseLogin(String header) {
        if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return null;
        }
        try {
            byte[] decoded =
                    Base64.getDecoder().decode(header.substring(SCHEME.length()).strip());
            String login = new String(decoded, StandardCharsets.UTF_8);
            int colon = login.indexOf(':');
            return colon < 0 ? null : new Login(login.substring(0, colon), login.substring(colon + 1));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private HttpResponse unauthorized(HttpRequest request, boolean hasCredentials, String name) {
        auditRefusal(hasCredentials ? Audit.Reason.PASSWORD : Audit.Reason.LOGIN, name, request);
        return HttpRoutes.textResponse(
                        401,
                        hasCredentials
                                ? "The user name or password is wrong, or the user is disabled."
                                : "This page needs a user and a password. With bin/murmur, pass --user and"
                                        + " either MURMUR_PASSWORD or --password-file.")
                .addHeader(CHALLENGE);
    }

    /// Returns the error response if the user lacks permission for the requested page, and null otherwise.
    private @Nullable HttpResponse refusal(HttpRequest request, User user) {
        Refusal refusal = switch (request.getUri().path()) {
            case HttpRoutes.METRICS -> users.refusal(user, "INFO");
            case HttpRoutes.STATUS, HttpRoutes.CUTS, HttpRoutes.OVERVIEW, DashboardFiles.INDEX_PATH ->
                users.refusal(user, "CLUSTER", "INFO");
            case HttpRoutes.REGIONS, HttpRoutes.REGION_FACTS -> users.refusal(user, "CLUSTER", "INFO");
            case KeysPage.PATH -> users.refusal(user, "SCAN", "0");
            case HttpRoutes.COMMANDS -> users.refusal(user, "SLOWLOG", "GET");
            case PlanPage.PATH, TransactionsPage.PATH ->
                request.method().equals(HttpMethods.GET)
                        ? users.refusal(user, "CLUSTER", "INFO")
                        : users.refusal(user, "SHUTDOWN");
            case HttpRoutes.EXPLAIN ->
                users.refusal(user, "KV.GET", KeyQuery.parse(request.getUri().query()));
            case HttpRoutes.VERIFY, RecoverPage.PATH, DatabasesPage.PATH -> users.refusal(user, "SHUTDOWN");
            default -> null;
        };
        if (refusal == null) {
            return null;
        } else if (request.getHeader(AUTHORIZATION).isEmpty()) {
            // Reply 401 instead of 403, so that a browser asks for a user who has the permission.
            return unauthorized(request, false, user.name());
        }
        auditRefusal(
                refusal.reason() == Refusal.Reason.KEY ? Audit.Reason.KEY : Audit.Reason.COMMAND, user.name(), request);
        return HttpRoutes.textResponse(403, refusal.message() + "; this page needs that permission.");
    }

    private void auditRefusal(Audit.Reason reason, String name, HttpRequest request) {
        users.audit()
                .recordDenial(reason, name, addressOf(request), request.getUri().path());
    }

    private static String addressOf(HttpRequest request) {
        RemoteAddress remoteAddress =
                request.getAttribute(AttributeKeys.remoteAddress).orElse(null);
        return remoteAddress == null
                ? ""
                : remoteAddress.getAddress().map(InetAddress::getHostAddress).orElse("") + ":"
                        + remoteAddress.getPort();
    }

    private static HttpResponse errorResponse(Throwable failure) {
        Throwable cause = failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
        return switch (cause) {
            case RejectedExecutionException overloaded ->
                HttpRoutes.textResponse(503, "Not done: " + overloaded.getMessage() + ".");
            case IllegalArgumentException invalid -> HttpRoutes.textResponse(400, String.valueOf(invalid.getMessage()));
            case Throwable unexpected -> throw new CompletionException(unexpected);
        };
    }
}
