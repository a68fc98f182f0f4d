/// Tests of two-phase and three-phase commit.
@NullMarked
package io.murmur.consensus.commit;

import org.jspecify.annotations.NullMarked;
