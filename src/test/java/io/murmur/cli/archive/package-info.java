/// Tests of the stored form of backups.
@NullMarked
package io.murmur.cli.archive;

import org.jspecify.annotations.NullMarked;
