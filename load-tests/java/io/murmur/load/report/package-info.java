/// Runs all load tests and shows their results on one page: curves of Murmur and other stores, the resources of
/// an idle cluster, and the results of the other load tests.
///
/// [Course] measures the curves, [Chapter] defines which of their figures are shown, and [Page] creates the
/// HTML. The stores take turns as in the comparison (`bench`). Entry: [All].
@NullMarked
package io.murmur.load.report;

import org.jspecify.annotations.NullMarked;
