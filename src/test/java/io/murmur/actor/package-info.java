/// Tests of the classes that the actors share. The tests run without actors.
@NullMarked
package io.murmur.actor;

import org.jspecify.annotations.NullMarked;
