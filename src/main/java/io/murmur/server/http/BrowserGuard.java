package io.murmur.server.http;

import java.util.List;
import java.util.Locale;
import org.apache.pekko.http.javadsl.model.Host;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/// Refuses requests that a browser sends for a page of another site. Such a page has two ways to reach a node:
///
/// - It uses the node's address. The browser then hides the reply, but still sends the request, even with a password
///   that the user has entered before. `Origin` or `Sec-Fetch-Site` shows that the page is foreign.
/// - It makes its own host name resolve to the node (DNS rebinding). The browser then shows it the reply, but sends
///   no password. Only `Host` shows that the page is foreign.
///
/// @param hosts the names under which browsers may use the node without a password
record BrowserGuard(List<String> hosts) {

    private static final String ORIGIN = "Origin";
    private static final String SITE = "Sec-Fetch-Site";

    /// The refusal of a request; null if it may proceed.
    ///
    /// @param isOpen whether the node serves requests without a password
    @Nullable
    HttpResponse refusal(HttpRequest request, boolean isOpen) {
        Host host = request.getUri().getHost();
        if (isOpen && isFromBrowser(request) && !isTrusted(host)) {
            return HttpRoutes.sentence(
                    403,
                    "This node needs no password, so it refuses browsers under the unknown host name " + host.address()
                            + ". Use its IP address, add the name to murmur.http.browser-hosts, or give the user"
                            + " default a password.");
        }
        boolean isForeign = request.method().equals(HttpMethods.GET) ? isEmbedded(request) : hasForeignOrigin(request);
        return isForeign
                ? HttpRoutes.sentence(403, "This node refuses requests from pages of other sites. Use bin/murmur.")
                : null;
    }

    /// No other site can control what an IP address or `localhost` resolves to.
    private boolean isTrusted(Host host) {
        String name = host.address().toLowerCase(Locale.ROOT);
        return host.isIPv4()
                || host.isIPv6()
                || name.equals("localhost")
                || hosts.stream().anyMatch(name::equalsIgnoreCase);
    }

    /// A plain HTTP read of a page's own host has neither `Origin` nor `Sec-Fetch-Site`, and some browsers let pages
    /// replace `User-Agent`. So this also looks for headers that browsers add to every request.
    private static boolean isFromBrowser(HttpRequest request) {
        if (has(request, ORIGIN) || has(request, SITE)) {
            return true;
        }
        // The fetch of Node.js sends this header alone. A browser never does, and a page cannot add it.
        if (has(request, "Sec-Fetch-Mode")) {
            return false;
        }
        // PowerShell and many monitoring services also call themselves Mozilla.
        String agent = valueOf(request, "User-Agent");
        return has(request, "Accept-Language")
                || has(request, "Priority")
                || (agent.startsWith("Mozilla/") && !agent.contains("PowerShell/") && !agent.contains("(compatible"));
    }

    /// A foreign page may link to the node. It may not load it in the background, because `/verify` starts work.
    private static boolean isEmbedded(HttpRequest request) {
        return List.of("cross-site", "same-site").contains(valueOf(request, SITE))
                && !valueOf(request, "Sec-Fetch-Dest").equals("document");
    }

    /// Both schemes count as the node's own, because a proxy may terminate TLS.
    private static boolean hasForeignOrigin(HttpRequest request) {
        String origin = valueOf(request, ORIGIN);
        String host = valueOf(request, "Host");
        return has(request, ORIGIN)
                && !origin.equalsIgnoreCase("http://" + host)
                && !origin.equalsIgnoreCase("https://" + host);
    }

    private static boolean has(HttpRequest request, String header) {
        return request.getHeader(header).isPresent();
    }

    private static String valueOf(HttpRequest request, String header) {
        return request.getHeader(header).map(HttpHeader::value).orElse("");
    }
}
