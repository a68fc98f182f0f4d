/// What tests of all packages share: the two tiers of the build, waiting for a condition, and reports on a run.
@NullMarked
package io.murmur.testing;

import org.jspecify.annotations.NullMarked;
