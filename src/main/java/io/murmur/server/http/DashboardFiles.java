package io.murmur.server.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/// Serves the page, scripts and styles of the dashboard from the jar.
final class DashboardFiles {

    static final String PAGE = "/";
    private static final String OWN_FOLDER = "/io/murmur/dashboard/";
    private static final String CHARTS_VERSION = "/META-INF/maven/org.webjars.npm/uplot/pom.properties";

    /// A name cannot lead out of the folder.
    private static final Pattern FILE = Pattern.compile("/dashboard/([a-z-]+\\.(js|css|svg))");

    private static final Map<String, String> CHART_FILES =
            Map.of("uplot.js", "dist/uPlot.iife.min.js", "uplot.css", "dist/uPlot.min.css");

    private static final Map<String, ContentType> TYPES = Map.of(
            "js", ContentTypes.parse("text/javascript; charset=utf-8"),
            "css", ContentTypes.parse("text/css; charset=utf-8"),
            "svg", ContentTypes.parse("image/svg+xml"));

    /// The page shows keys and values of clients. Even if one became markup, it could run no script and load
    /// nothing.
    private static final RawHeader POLICY = RawHeader.create(
            "Content-Security-Policy",
            "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");

    private DashboardFiles() {}

    /// The file at a path; null if the dashboard has none there.
    static @Nullable HttpResponse find(String path) {
        if (path.equals(PAGE)) {
            return response(OWN_FOLDER + "index.html", ContentTypes.TEXT_HTML_UTF8);
        }
        Matcher file = FILE.matcher(path);
        if (!file.matches()) {
            return null;
        }
        String ofCharts = CHART_FILES.get(file.group(1));
        return response(
                ofCharts == null ? OWN_FOLDER + file.group(1) : chartsFolder() + ofCharts,
                Objects.requireNonNull(TYPES.get(file.group(2))));
    }

    private static String chartsFolder() {
        Properties charts = new Properties();
        try (InputStream in = DashboardFiles.class.getResourceAsStream(CHARTS_VERSION)) {
            charts.load(Objects.requireNonNull(in, CHARTS_VERSION));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return "/META-INF/resources/webjars/uplot/" + charts.getProperty("version") + "/";
    }

    private static @Nullable HttpResponse response(String resource, ContentType type) {
        try (InputStream in = DashboardFiles.class.getResourceAsStream(resource)) {
            return in == null
                    ? null
                    : HttpResponse.create()
                            .withEntity(HttpEntities.create(type, in.readAllBytes()))
                            .addHeader(POLICY);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
