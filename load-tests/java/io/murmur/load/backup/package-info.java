/// Measures online backups and restores.
@NullMarked
package io.murmur.load.backup;

import org.jspecify.annotations.NullMarked;
