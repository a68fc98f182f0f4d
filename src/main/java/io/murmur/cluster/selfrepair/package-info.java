/// Self-repair: decides when a member that is absent, or is back with an empty data directory, is declared lost
/// without an operator. See "Self-repair" in `src/docs/design-membership.md`.
@NullMarked
package io.murmur.cluster.selfrepair;

import org.jspecify.annotations.NullMarked;
