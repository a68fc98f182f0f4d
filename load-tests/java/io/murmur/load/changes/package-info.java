/// Measures change feeds ([FeedCosts]), and drills the restore of a moment ([MomentDrill]).
@NullMarked
package io.murmur.load.changes;

import org.jspecify.annotations.NullMarked;
