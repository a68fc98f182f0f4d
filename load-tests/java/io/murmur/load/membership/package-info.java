/// Measures the idle cost of membership, and the time to detect failures. Start with [MembershipCost].
@NullMarked
package io.murmur.load.membership;

import org.jspecify.annotations.NullMarked;
