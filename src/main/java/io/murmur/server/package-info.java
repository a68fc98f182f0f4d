/// The two servers through which clients and operators talk to a node. They decode requests and encode replies, and
/// leave replication and storage to other packages. The package `node` creates and starts both.
///
/// | package | serves | entry class |
/// |---|---|---|
/// | `redis` | the Redis protocol, with which applications read and write keys | [io.murmur.server.redis.RedisServer] |
/// | `http` | health checks, metrics, the dashboard and `bin/murmur` | [io.murmur.server.http.HttpServer] |
///
/// To follow a command such as `SET`, start at [io.murmur.server.redis.connection.Connection]. The subpackages of
/// `redis` are:
///
/// | subpackages | responsibility |
/// |---|---|
/// | `connection`, `session` | decode requests, write replies in order, and hold the state of each connection |
/// | `command` | finds the handler of a request, and checks permissions |
/// | `group` | sends commands on `raft` and `paxos` keys to their consensus group, and handles transactions |
/// | `leaderless`, `scripts` | handle commands on leaderless keys, and keep their scripts |
/// | `link` | handles the commands of linked clusters |
/// | `causal` | holds the state of causal sessions and of `WAIT` |
/// | `keyspace`, `backup` | handle commands that iterate over all keys |
/// | `cluster`, `sentinel` | describe the cluster to clients of Redis Cluster and Redis Sentinel |
/// | `pubsub`, `users`, `admin` | handle publish and subscribe, users, and commands about the server |
/// | `statistics`, `trace` | count commands, and record their latencies |
@NullMarked
package io.murmur.server;

import org.jspecify.annotations.NullMarked;
