/// Checks that the names which programs and scripts of earlier releases use still exist.
///
/// Start with [ReleasedNamesTest]. The Java client has its own test, `client.ReleasedApiTest`.
@NullMarked
package io.murmur.rules.released;

import org.jspecify.annotations.NullMarked;
