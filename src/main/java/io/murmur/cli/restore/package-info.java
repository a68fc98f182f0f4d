/// `murmur restore`: loads an online backup into a running cluster.
///
/// A restore reads the backup twice. The first pass ([Survey]) finds damage and keys that do not fit, and writes
/// nothing. The second pass loads the keys. [Restore] has the order of all steps.
@NullMarked
package io.murmur.cli.restore;

import org.jspecify.annotations.NullMarked;
