/// Tests of the S3 client against a stand-in on this machine.
@NullMarked
package io.murmur.backup.archive.store;

import org.jspecify.annotations.NullMarked;
