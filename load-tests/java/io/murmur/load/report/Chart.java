package io.murmur.load.report;

import java.util.List;

/// One chart of the page, in the format of its script.
record Chart(String title, Axis x, Axis y, List<Line> lines) {

    /// @param label with the unit
    /// @param isLogarithmic whether the scale is logarithmic; values of 0 or less are then not drawn
    /// @param hasSteps whether measured points are marked
    record Axis(String label, boolean isLogarithmic, boolean hasSteps) {}

    /// @param store decides the colour
    record Line(String store, String name, List<Point> points) {}

    /// Both coordinates are finite.
    record Point(double x, double y) {}
}
