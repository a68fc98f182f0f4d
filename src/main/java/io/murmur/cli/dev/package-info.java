/// Implements `murmur dev`, which runs a development cluster on this machine. The logic is in `io.murmur.lab.dev`.
@NullMarked
package io.murmur.cli.dev;

import org.jspecify.annotations.NullMarked;
