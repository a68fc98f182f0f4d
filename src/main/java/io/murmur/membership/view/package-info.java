/// What this node knows of its cluster. The entry point is [KnownCluster]. [ClientView] derives from it what Redis
/// clients see.
@NullMarked
package io.murmur.membership.view;

import org.jspecify.annotations.NullMarked;
