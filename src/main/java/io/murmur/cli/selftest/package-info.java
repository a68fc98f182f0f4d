/// Implements `murmur self-test`, with which the build of the container image tests its result.
@NullMarked
package io.murmur.cli.selftest;

import org.jspecify.annotations.NullMarked;
