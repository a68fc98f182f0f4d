/// Tests of the coordinators' inboxes.
@NullMarked
package io.murmur.actor.coordinator;

import org.jspecify.annotations.NullMarked;
