/// Tests of recovery after too many data directories were lost.
@NullMarked
package io.murmur.membership.recovery;

import org.jspecify.annotations.NullMarked;
