package io.murmur.load.report;

import java.util.List;

/// One chart of the page, in the format that the page's JavaScript expects.
record Chart(String title, Axis x, Axis y, List<Line> lines) {

    /// @param label the name of the axis, including the unit
    /// @param isLogarithmic whether the scale is logarithmic. If so, values of 0 or less are not drawn
    /// @param hasSteps whether the measured points are marked
    record Axis(String label, boolean isLogarithmic, boolean hasSteps) {}

    /// @param store the name of the store, which determines the colour
    record Line(String store, String name, List<Point> points) {}

    /// A point whose coordinates are both finite.
    record Point(double x, double y) {}
}
