package io.murmur.lab;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The result of an [Experiment]. It describes its own table, so that [LabText] and the report can show any
/// experiment.
///
/// @param kind the option that selects the experiment, without its dashes
/// @param setup the sentences that say what the lab did, and how to read the result
/// @param passed whether all protocols kept their guarantees
public record TradeOff(String kind, String title, String setup, List<Column> columns, List<Row> rows, boolean passed) {

    public TradeOff {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    public enum Unit {
        COUNT,
        MILLIS,
        PERCENT;

        @JsonValue
        public String jsonName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// One measured quantity.
    ///
    /// @param name the key of this column in the figures of a row
    public record Column(String name, String heading, Unit unit) {}

    /// The figures of one case.
    ///
    /// @param subject the protocol or the setting that was measured
    /// @param figures the value in each column. A value is missing if no command was answered
    public record Row(String subject, Map<String, Double> figures) {

        public Row {
            figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
        }

        public static Row of(String subject) {
            return new Row(subject, Map.of());
        }

        /// Returns a copy with one more figure. NaN stands for a figure that could not be measured, and is left
        /// out.
        public Row with(Column column, double value) {
            Map<String, Double> extended = new LinkedHashMap<>(figures);
            if (!Double.isNaN(value)) {
                extended.put(column.name(), Figures.round(value));
            }
            return new Row(subject, extended);
        }

        public boolean isZero(Column column) {
            return figures.getOrDefault(column.name(), Double.NaN) == 0;
        }
    }
}
