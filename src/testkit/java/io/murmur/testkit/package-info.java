/// Starts real Murmur nodes for the JUnit 5 tests of an application, and lets them fail. Start with [MurmurCluster].
///
/// The kit runs on Java 17. Its jar contains the server as a resource, so none of the server's libraries reach the
/// application's class path. The nodes and the proxy between them run in other processes, on JDK 25.
@NullMarked
package io.murmur.testkit;

import org.jspecify.annotations.NullMarked;
