package io.murmur.load.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.load.report.Curve.Step;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PageTest {

    private static final String OPENING = "<script type=\"application/json\" id=\"findings\">";
    private static final String CLOSING = "</script>";
    /// This text would end the script element if the page contained it without escaping.
    private static final String NASTY = "a < b & \"c\" </script><b>{{page.js}}";

    private final Curves curves = new Curves();

    @Test
    void containsMeasuredValues() throws IOException {
        curves.add(Curve.CONNECTIONS, new Step(50, Step.WRITES), "murmur", CurvesTest.measurement(4_321));
        JsonNode found = embedded(Page.html(findings("no")));
        JsonNode chart = found.at("/sections/0/charts/0");
        assertEquals("connections", chart.at("/x/label").asText());
        assertTrue(chart.at("/x/isLogarithmic").asBoolean());
        assertEquals(50, chart.at("/lines/0/points/0/x").asDouble());
        assertEquals(4_321, chart.at("/lines/0/points/0/y").asDouble());
        assertEquals(4_321, found.at("/rounds/0/measurement/perSecond").asDouble());
        assertFalse(found.at("/promises/0/isKept").asBoolean(true));
    }

    @Test
    void escapesTexts() throws IOException {
        JsonNode found = embedded(Page.html(findings(NASTY)));
        assertEquals(NASTY, found.at("/conditions/0").asText());
        assertEquals(NASTY, found.at("/drills/0/text").asText());
    }

    @Test
    void loadsNothingFromNetwork() throws IOException {
        String page = Page.html(findings("no"));
        assertTrue(page.contains("uPlot="), "the charts' library is missing");
        assertFalse(page.contains("src="));
        assertFalse(page.contains("<link"));
        assertFalse(page.contains("{{"));
    }

    private Findings findings(String text) {
        Chart memory = new Chart(
                "Memory", new Chart.Axis("minutes", false, false), new Chart.Axis("MiB", false, false), List.of());
        return new Findings(
                "Murmur under load",
                true,
                List.of(text),
                List.of(PerformanceGoal.ofIdleness(0.5)),
                Findings.sections(curves, memory),
                List.of(new Drill.Ended("kill-test", 0, "kept", text)),
                curves.rounds());
    }

    /// Returns the element's content as a browser reads it, which is everything up to the first closing tag.
    private static JsonNode embedded(String page) throws IOException {
        int start = page.indexOf(OPENING) + OPENING.length();
        return new ObjectMapper().readTree(page.substring(start, page.indexOf(CLOSING, start)));
    }
}
