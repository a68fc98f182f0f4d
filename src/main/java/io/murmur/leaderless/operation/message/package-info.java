/// Operations of clients with their outcomes, and the messages between coordinators. Also the checks that drop
/// messages for another process, and duplicates.
@NullMarked
package io.murmur.leaderless.operation.message;

import org.jspecify.annotations.NullMarked;
