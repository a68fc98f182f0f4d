/// Tests of the stored form of backups.
@NullMarked
package io.murmur.backup.archive;

import org.jspecify.annotations.NullMarked;
