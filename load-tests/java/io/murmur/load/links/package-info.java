/// Runs two linked regions as real processes. [LinkCosts] measures the link, and [LinksFailover] checks it under
/// faults.
@NullMarked
package io.murmur.load.links;

import org.jspecify.annotations.NullMarked;
