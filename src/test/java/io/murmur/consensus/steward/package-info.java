/// Tests of what stewards send and store.
@NullMarked
package io.murmur.consensus.steward;

import org.jspecify.annotations.NullMarked;
