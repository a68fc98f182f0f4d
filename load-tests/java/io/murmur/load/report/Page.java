package io.murmur.load.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Properties;

/// Renders the report as one self-contained HTML file. It contains the findings as JSON, the script that draws them,
/// and the uPlot chart library.
final class Page {

    private static final String CHARTS = "/META-INF/maven/org.webjars.npm/uplot/pom.properties";
    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    private Page() {}

    /// Serializes the findings. NaN is written as a string.
    static String json(Findings findings) throws JsonProcessingException {
        return JSON.writeValueAsString(findings);
    }

    static String html(Findings findings) throws IOException {
        Properties charts = new Properties();
        charts.load(new StringReader(text(CHARTS)));
        String folder = "/META-INF/resources/webjars/uplot/" + charts.getProperty("version") + "/";
        return text("/report/page.html")
                .replace("{{license}}", text(folder + "LICENSE"))
                .replace("{{charts.css}}", text(folder + "dist/uPlot.min.css"))
                .replace("{{page.css}}", text("/report/page.css"))
                .replace("{{charts.js}}", text(folder + "dist/uPlot.iife.min.js"))
                .replace("{{page.js}}", text("/report/page.js"))
                .replace("{{findings}}", embedded(json(findings)));
    }

    /// Escapes `<`, so that the JSON cannot end the script element. In JSON, this character occurs only in strings.
    private static String embedded(String json) {
        return json.replace("<", "\\u003c");
    }

    private static String text(String resource) throws IOException {
        try (InputStream in = Page.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new FileNotFoundException("not on the class path: " + resource);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
