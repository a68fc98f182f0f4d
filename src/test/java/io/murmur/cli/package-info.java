/// Tests of the command line as a whole, and a variant of the `murmur` program with fake nodes.
@NullMarked
package io.murmur.cli;

import org.jspecify.annotations.NullMarked;
