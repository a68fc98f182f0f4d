/// Tests the settings and requests that follow the conventions of AWS, and holds the mock servers.
@NullMarked
package io.murmur.backup.aws;

import org.jspecify.annotations.NullMarked;
