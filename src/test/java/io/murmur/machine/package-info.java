/// Tests of the basic types that all protocols use, and helpers for the tests of other packages.
@NullMarked
package io.murmur.machine;

import org.jspecify.annotations.NullMarked;
