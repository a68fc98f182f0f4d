/// The HTTP server of a node. It serves `bin/murmur`, the dashboard, health probes and metrics collectors.
///
/// Most paths only report on the node or the cluster. POST requests to `/plan`, `/recover`, `/transactions` and
/// `/databases` change the cluster, and are accepted only from the node's own machine. Redis commands are not
/// available over HTTP.
///
/// Readiness depends only on the node itself. If it depended on the health of the cluster, a partial outage would
/// make a load balancer remove every node, and so become a total outage.
///
/// Start reading at [io.murmur.server.http.HttpServer]. The data comes from [io.murmur.server.http.NodeView], which
/// the node implements mostly from memory, so the server's threads do not wait for it.
@NullMarked
package io.murmur.server.http;

import org.jspecify.annotations.NullMarked;
