/// Implements `murmur lab`, which compares the protocols on a simulated network. The logic is in `io.murmur.lab`.
@NullMarked
package io.murmur.cli.lab;

import org.jspecify.annotations.NullMarked;
