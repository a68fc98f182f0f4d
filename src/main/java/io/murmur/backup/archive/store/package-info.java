/// The places where backups are kept: a directory or an S3 bucket, both behind [Store]. What the files mean is not
/// known here.
@NullMarked
package io.murmur.backup.archive.store;

import org.jspecify.annotations.NullMarked;
