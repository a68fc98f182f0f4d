/// Checks that the files that build and package Murmur agree with each other and with the code.
@NullMarked
package io.murmur.rules.build;

import org.jspecify.annotations.NullMarked;
