package io.murmur.server.http;

import java.util.List;
import java.util.Locale;
import org.apache.pekko.http.javadsl.model.Host;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/// Rejects requests that a browser sends on behalf of a page from another site. Such a page has two ways to reach a
/// node:
///
/// - The page uses the node's address (cross-site request forgery). The browser hides the response from the page, but
///   it still sends the request, even with a password that the user entered earlier. The header `Origin` or
///   `Sec-Fetch-Site` reveals that the page is from another site.
/// - The page makes its own host name resolve to the node (DNS rebinding). The browser lets the page read the
///   response, but it sends no password. Only the header `Host` reveals that the page is from another site.
///
/// @param trustedHosts the host names under which browsers may use the node without a password
record BrowserGuard(List<String> trustedHosts) {

    private static final String ORIGIN = "Origin";
    private static final String FETCH_SITE = "Sec-Fetch-Site";

    /// Returns the response that rejects a request, or null if the request may proceed.
    ///
    /// @param allowsAnonymous whether the node serves requests without a password
    @Nullable
    HttpResponse rejection(HttpRequest request, boolean allowsAnonymous) {
        Host host = request.getUri().getHost();
        // DNS rebinding matters only if no password is needed, because the browser sends none in that attack.
        if (allowsAnonymous && isFromBrowser(request) && !isTrusted(host)) {
            return HttpRoutes.textResponse(
                    403,
                    "This node needs no password, so it refuses browsers under the unknown host name " + host.address()
                            + ". Use its IP address, add the name to murmur.http.browser-hosts, or give the user"
                            + " default a password.");
        }
        // Cross-site request forgery. Browsers omit `Origin` from many GET requests, so those need another test.
        boolean isCrossSite =
                request.method().equals(HttpMethods.GET) ? isEmbedded(request) : hasForeignOrigin(request);
        return isCrossSite
                ? HttpRoutes.textResponse(403, "This node refuses requests from pages of other sites. Use bin/murmur.")
                : null;
    }

    /// Returns whether a host is safe from DNS rebinding: an IP address, `localhost` or a configured name. Another
    /// site cannot control what an IP address or `localhost` resolves to.
    private boolean isTrusted(Host host) {
        String name = host.address().toLowerCase(Locale.ROOT);
        return host.isIPv4()
                || host.isIPv6()
                || name.equals("localhost")
                || trustedHosts.stream().anyMatch(name::equalsIgnoreCase);
    }

    /// Returns whether a request seems to come from a browser.
    ///
    /// When a page reads from its own host over plain HTTP, the request has neither `Origin` nor `Sec-Fetch-Site`.
    /// Some browsers also let pages replace `User-Agent`. This method therefore also looks for headers that
    /// browsers add to every request.
    private static boolean isFromBrowser(HttpRequest request) {
        if (hasHeader(request, ORIGIN) || hasHeader(request, FETCH_SITE)) {
            return true;
        }
        // `fetch` in Node.js sends this header without `Sec-Fetch-Site`. A browser never does that, and a page cannot
        // add the header.
        if (hasHeader(request, "Sec-Fetch-Mode")) {
            return false;
        }
        // PowerShell and many monitoring services also identify themselves as Mozilla.
        String agent = headerValue(request, "User-Agent");
        return hasHeader(request, "Accept-Language")
                || hasHeader(request, "Priority")
                || (agent.startsWith("Mozilla/") && !agent.contains("PowerShell/") && !agent.contains("(compatible"));
    }

    /// Returns whether a page from another site loads this URL in the background. That is forbidden, because
    /// `/verify` starts work on the node. A link to the node is allowed.
    private static boolean isEmbedded(HttpRequest request) {
        return List.of("cross-site", "same-site").contains(headerValue(request, FETCH_SITE))
                && !headerValue(request, "Sec-Fetch-Dest").equals("document");
    }

    /// Returns whether the `Origin` header names another site. Both `http` and `https` count as the node's own
    /// origin, because a proxy may terminate TLS.
    private static boolean hasForeignOrigin(HttpRequest request) {
        String origin = headerValue(request, ORIGIN);
        String host = headerValue(request, "Host");
        return hasHeader(request, ORIGIN)
                && !origin.equalsIgnoreCase("http://" + host)
                && !origin.equalsIgnoreCase("https://" + host);
    }

    private static boolean hasHeader(HttpRequest request, String header) {
        return request.getHeader(header).isPresent();
    }

    private static String headerValue(HttpRequest request, String header) {
        return request.getHeader(header).map(HttpHeader::value).orElse("");
    }
}
