/// The events of a replica, and their encoding in the journal and in table rows.
@NullMarked
package io.murmur.leaderless.replica.event;

import org.jspecify.annotations.NullMarked;
