/// Tests of `murmur probe`.
@NullMarked
package io.murmur.cli.probe;

import org.jspecify.annotations.NullMarked;
