/// The rows of groups with a leader, in a RocksDB of their own.
@NullMarked
package io.murmur.storage.rows;

import org.jspecify.annotations.NullMarked;
