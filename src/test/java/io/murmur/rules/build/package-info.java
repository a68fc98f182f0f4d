/// Checks that the builds of the server and of the client agree.
@NullMarked
package io.murmur.rules.build;

import org.jspecify.annotations.NullMarked;
