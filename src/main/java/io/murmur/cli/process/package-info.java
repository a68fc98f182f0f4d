/// Controls the process of a command: signals, its parent process, its DNS cache and its exit.
@NullMarked
package io.murmur.cli.process;

import org.jspecify.annotations.NullMarked;
