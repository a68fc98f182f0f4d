package io.murmur.lab;

import io.murmur.server.http.WebFile;
import io.murmur.tool.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Renders the result of the lab as one self-contained HTML file. A script in the page draws the graphs from the
/// embedded JSON document.
public final class LabPage {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+):?([^}]*)}}");

    private LabPage() {}

    /// Returns the template with its placeholders filled in. `{{text:path}}` inserts a file, `{{module:path}}`
    /// inserts a script as a data URL, and any other placeholder inserts the result as JSON. Inserted text is not
    /// searched for further placeholders.
    public static String render(LabResult result) {
        return PLACEHOLDER
                .matcher(readResource("lab/report.html"))
                .replaceAll(placeholder -> Matcher.quoteReplacement(
                        switch (placeholder.group(1)) {
                            case "text" -> readResource(placeholder.group(2));
                            case "module" ->
                                "data:text/javascript;base64,"
                                        + Base64.getEncoder()
                                                .encodeToString(readResource(placeholder.group(2))
                                                        .getBytes(StandardCharsets.UTF_8));
                            // Escape `<`, so that the name of a key or location cannot close the script element.
                            default -> Json.format(result).replace("<", "\\u003c");
                        }));
    }

    private static String readResource(String path) {
        return Objects.requireNonNull(WebFile.find(path), path).text();
    }
}
