/// The JSON documents that the HTTP server returns. For example, [io.murmur.server.http.status.NodeStatus] is the
/// response to `GET /status`.
///
/// The names of the record components are the JSON field names, and are part of the released interface. Fields are
/// only ever added. A reader ignores unknown fields, and treats missing fields as unknown or empty. This lets nodes
/// and command-line tools of different releases work together.
///
/// This package does not depend on the HTTP library, because the command-line tool uses it too.
@NullMarked
package io.murmur.server.http.status;

import org.jspecify.annotations.NullMarked;
