/// The check that a restore and an import make before they write. [Fit] decides whether the cluster can store a key,
/// and whether the key will work as it did in the source. [FitReport] counts and names the affected keys.
@NullMarked
package io.murmur.backup.fit;

import org.jspecify.annotations.NullMarked;
