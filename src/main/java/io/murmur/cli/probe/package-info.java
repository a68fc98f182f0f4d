/// Implements `murmur probe`, which checks that a client can write, read and delete a key.
@NullMarked
package io.murmur.cli.probe;

import org.jspecify.annotations.NullMarked;
