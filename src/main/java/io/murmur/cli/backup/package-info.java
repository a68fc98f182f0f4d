/// `murmur backup`: backs up a running cluster or the data directory of a stopped node, and manages backups.
@NullMarked
package io.murmur.cli.backup;

import org.jspecify.annotations.NullMarked;
