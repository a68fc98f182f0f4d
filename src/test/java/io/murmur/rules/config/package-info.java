/// Checks that `reference.conf` documents every key that it defines.
///
/// Start with [ReferenceConfTest]. Allowed values are checked by the code that reads the settings.
@NullMarked
package io.murmur.rules.config;

import org.jspecify.annotations.NullMarked;
