/// `murmur export`: writes all keys of a running cluster to an RDB file. The logic is in `io.murmur.backup.export`.
@NullMarked
package io.murmur.cli.export;

import org.jspecify.annotations.NullMarked;
