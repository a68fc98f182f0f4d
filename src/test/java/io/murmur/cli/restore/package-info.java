/// Tests of `murmur restore`.
@NullMarked
package io.murmur.cli.restore;

import org.jspecify.annotations.NullMarked;
