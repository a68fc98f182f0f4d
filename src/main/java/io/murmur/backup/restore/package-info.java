/// Loads a backup into a running cluster.
///
/// Start with [Restore], which runs all steps in order. A restore reads the backup twice. The first pass ([Survey])
/// finds corrupt files and keys that do not fit, and writes nothing. The second pass loads the keys.
@NullMarked
package io.murmur.backup.restore;

import org.jspecify.annotations.NullMarked;
