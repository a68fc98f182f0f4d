package io.murmur.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.lab.TradeOff.Column;
import io.murmur.lab.TradeOff.Row;
import io.murmur.lab.TradeOff.Unit;
import io.murmur.tool.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class TradeOffTest {

    private static final Column LOST = new Column("lost", "lost", Unit.COUNT);
    private static final Column MEDIAN = new Column("medianMillis", "median", Unit.MILLIS);
    private static final Column STALE = new Column("stalePercent", "stale", Unit.PERCENT);

    private static final Row MEASURED =
            Row.of("raft").with(LOST, 0).with(MEDIAN, 1.23456).with(STALE, 25);
    private static final Row UNANSWERED = Row.of("paxos").with(LOST, 3).with(MEDIAN, Double.NaN);
    private static final TradeOff RESULT = new TradeOff(
            "option", "A title", "A setup.", List.of(LOST, MEDIAN, STALE), List.of(MEASURED, UNANSWERED), false);

    @Test
    void textHasUnitsGapsAndTheVerdict() {
        assertEquals("""
            A title (--option)
            A setup.
                   lost  median  stale
            raft   0     1.2 ms  25%
            paxos  3     -       -
            FAILED: a guarantee was broken.
            """, LabText.formatTradeOff(RESULT));
    }

    @Test
    void jsonNamesFiguresAndOmitsMissingOnes() {
        JsonNode json = new JsonMapper().readTree(Json.format(RESULT));
        assertEquals("millis", json.at("/columns/1/unit").asString());
        assertEquals(1.235, json.at("/rows/0/figures/medianMillis").asDouble());
        assertFalse(json.at("/rows/1/figures").has("medianMillis"));
    }

    @Test
    void missingFigureIsNotZero() {
        assertTrue(MEASURED.isZero(LOST));
        assertFalse(UNANSWERED.isZero(MEDIAN));
    }
}
