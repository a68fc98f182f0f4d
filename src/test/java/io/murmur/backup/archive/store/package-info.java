/// Tests of the S3 client against a local fake server.
@NullMarked
package io.murmur.backup.archive.store;

import org.jspecify.annotations.NullMarked;
