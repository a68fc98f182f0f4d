package io.murmur.server.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An HTML page, script, style sheet or image that is packaged in the jar.
///
/// @param mediaType the value for the header `Content-Type`
public record WebFile(String mediaType, String text) {

    /// The value for the header `Content-Security-Policy`. The pages display keys and values that clients have
    /// written. Even if a browser interpreted one of them as markup, this policy would keep it from running a
    /// script or loading content from elsewhere.
    public static final String CONTENT_SECURITY_POLICY =
            "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final String CHART_LIBRARY_POM = "/META-INF/maven/org.webjars.npm/uplot/pom.properties";

    /// The paths that may be served. The pattern ensures that a path cannot escape from these directories.
    private static final Pattern ALLOWED_PATH =
            Pattern.compile("(?:dashboard|playground|lab)/[a-z-]+\\.(html|js|css|svg)");

    /// Maps the served paths of the chart library uPlot to the files in its WebJar.
    private static final Map<String, String> CHART_FILES =
            Map.of("dashboard/uplot.js", "dist/uPlot.iife.min.js", "dashboard/uplot.css", "dist/uPlot.min.css");

    private static final Map<String, String> MEDIA_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    /// Returns the file at a path such as `dashboard/main.js`, or null if there is none.
    public static @Nullable WebFile find(String path) {
        Matcher matcher = ALLOWED_PATH.matcher(path);
        if (!matcher.matches()) {
            return null;
        }
        String chartFile = CHART_FILES.get(path);
        try (InputStream in = WebFile.class.getResourceAsStream(
                chartFile == null ? "/io/murmur/" + path : chartLibraryDirectory() + chartFile)) {
            return in == null
                    ? null
                    : new WebFile(
                            Objects.requireNonNull(MEDIA_TYPES.get(matcher.group(1))),
                            new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /// Returns the directory of uPlot in its WebJar. The path contains the version, which Maven's metadata
    /// provides.
    private static String chartLibraryDirectory() throws IOException {
        Properties pomProperties = new Properties();
        try (InputStream in = WebFile.class.getResourceAsStream(CHART_LIBRARY_POM)) {
            pomProperties.load(Objects.requireNonNull(in, CHART_LIBRARY_POM));
        }
        return "/META-INF/resources/webjars/uplot/" + pomProperties.getProperty("version") + "/";
    }
}
