package io.murmur.server.http;

import java.nio.charset.StandardCharsets;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/// Serves the HTML page, scripts and style sheets of the dashboard from the jar.
final class DashboardFiles {

    static final String INDEX_PATH = "/";
    private static final RawHeader SECURITY_POLICY_HEADER =
            RawHeader.create("Content-Security-Policy", WebFile.CONTENT_SECURITY_POLICY);

    private DashboardFiles() {}

    /// Returns the response with the file at `path`, or null if the dashboard has no such file.
    static @Nullable HttpResponse find(String path) {
        // The HTML page is served only at `/`, not under the name of its file.
        boolean isAsset = path.startsWith("/dashboard/") && !path.endsWith(".html");
        WebFile file = path.equals(INDEX_PATH)
                ? WebFile.find("dashboard/index.html")
                : isAsset ? WebFile.find(path.substring(1)) : null;
        return file == null
                ? null
                : HttpResponse.create()
                        .withEntity(HttpEntities.create(
                                ContentTypes.parse(file.mediaType()),
                                file.text().getBytes(StandardCharsets.UTF_8)))
                        .addHeader(SECURITY_POLICY_HEADER);
    }
}
