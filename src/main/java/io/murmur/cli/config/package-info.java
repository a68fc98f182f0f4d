/// Implements `murmur config`, which checks a configuration file and prints its effective values.
@NullMarked
package io.murmur.cli.config;

import org.jspecify.annotations.NullMarked;
