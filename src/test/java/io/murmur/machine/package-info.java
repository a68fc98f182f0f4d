/// Tests of the types that all protocols are made of, and helpers for the tests of other packages.
@NullMarked
package io.murmur.machine;

import org.jspecify.annotations.NullMarked;
