/// The check that a restore and an import make before they write. [io.murmur.backup.fit.Fit] decides whether the
/// cluster can hold a key, and whether the key will work as it did in the source. [io.murmur.backup.fit.FitReport]
/// counts and names the keys.
@NullMarked
package io.murmur.backup.fit;

import org.jspecify.annotations.NullMarked;
