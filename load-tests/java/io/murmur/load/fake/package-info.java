/// A store in memory that supports enough of the Redis protocol to test the generator and the load tests. It
/// can return wrong results on purpose.
@NullMarked
package io.murmur.load.fake;

import org.jspecify.annotations.NullMarked;
