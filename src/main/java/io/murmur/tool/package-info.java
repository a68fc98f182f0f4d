/// Code that the command line, the backup tools and the lab share: an HTTP client for a node ([NodeClient]), failures
/// with exit codes ([CommandFailed]), output formats, and helpers for threads and ports.
///
/// A node does not use this package.
@NullMarked
package io.murmur.tool;

import org.jspecify.annotations.NullMarked;
