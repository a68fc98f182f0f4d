/// Implements `murmur databases`, which enables numbered databases in a cluster that was formed by a version without
/// them.
@NullMarked
package io.murmur.cli.databases;

import org.jspecify.annotations.NullMarked;
