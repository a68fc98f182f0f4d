/// Tests of the messages and the stored state of stewards.
@NullMarked
package io.murmur.consensus.steward;

import org.jspecify.annotations.NullMarked;
