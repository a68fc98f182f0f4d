/// Implements `murmur recover`. The operator declares which nodes remain, and the cluster continues with their data.
@NullMarked
package io.murmur.cli.recover;

import org.jspecify.annotations.NullMarked;
