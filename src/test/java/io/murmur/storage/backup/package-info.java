/// Tests of the building blocks of backups.
@NullMarked
package io.murmur.storage.backup;

import org.jspecify.annotations.NullMarked;
