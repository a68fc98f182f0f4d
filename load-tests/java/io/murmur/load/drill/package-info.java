/// Common parts of the load tests that start Murmur nodes: command-line options ([DrillOptions]), data directories
/// ([Folders]), client connections ([Clients]), an operator's requests ([AdminClient]), and the report ([Findings]).
@NullMarked
package io.murmur.load.drill;

import org.jspecify.annotations.NullMarked;
