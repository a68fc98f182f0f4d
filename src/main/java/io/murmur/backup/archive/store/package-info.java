/// Stores the files of backups in a directory or an S3 bucket. Both implement [Store]. This package does not
/// interpret the files.
@NullMarked
package io.murmur.backup.archive.store;

import org.jspecify.annotations.NullMarked;
