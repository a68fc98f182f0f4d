/// The parts that all commands share: the top-level command, common options, converters and error messages.
@NullMarked
package io.murmur.cli.command;

import org.jspecify.annotations.NullMarked;
