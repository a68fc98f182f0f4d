/// Runs many load tests and shows their results on one HTML page (`load-tests/run full-report`). The page has curves
/// for Murmur and other stores, the resource use of an idle cluster, and the results of the drills.
///
/// Start reading at [All]. [CurveRunner] measures the curves, [Chapter] defines which figures are shown, and [Page]
/// creates the HTML. The stores take turns, as in the package `bench`.
@NullMarked
package io.murmur.load.report;

import org.jspecify.annotations.NullMarked;
