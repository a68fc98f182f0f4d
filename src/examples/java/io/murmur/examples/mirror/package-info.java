/// Keeps a copy of a namespace in step, through its change feed.
@NullMarked
package io.murmur.examples.mirror;

import org.jspecify.annotations.NullMarked;
