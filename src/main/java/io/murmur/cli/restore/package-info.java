/// `murmur restore`: loads a backup into a running cluster. The logic is in `io.murmur.backup.restore`.
@NullMarked
package io.murmur.cli.restore;

import org.jspecify.annotations.NullMarked;
