/// Tests the sources of S3 credentials and their renewal.
@NullMarked
package io.murmur.backup.aws.credentials;

import org.jspecify.annotations.NullMarked;
