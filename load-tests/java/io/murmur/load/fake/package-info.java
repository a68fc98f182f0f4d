/// A fake in-memory store that supports enough of the Redis protocol to test the load generator and the drills. It
/// can return wrong results on purpose.
@NullMarked
package io.murmur.load.fake;

import org.jspecify.annotations.NullMarked;
