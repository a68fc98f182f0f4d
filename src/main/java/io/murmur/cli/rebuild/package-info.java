/// The command `murmur rebuild-region`. [io.murmur.cluster.linked] describes how a region is rebuilt.
@NullMarked
package io.murmur.cli.rebuild;

import org.jspecify.annotations.NullMarked;
