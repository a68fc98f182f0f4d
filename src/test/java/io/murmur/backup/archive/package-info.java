/// Tests of the storage format of backups.
@NullMarked
package io.murmur.backup.archive;

import org.jspecify.annotations.NullMarked;
