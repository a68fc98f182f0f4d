package io.murmur.server.redis.connection;

import io.murmur.resp.RequestLimits;

/// The limits of one connection. `RedisServerSettings` validates the values.
///
/// @param request the size limits of a request
/// @param unansweredMax the number of commands without a reply at which the connection stops reading
/// @param operationsInFlightMax the maximum number of operations in flight
/// @param memoryBytesSoft the memory of requests and replies at which the connection stops reading
/// @param memoryBytesHard the maximum memory for the outcomes of one command. It also limits all requests and replies
///     of the connection, unless the shared [MemoryBudget] has capacity for more. Reads beyond the limit fail
/// @param stallMillis how long a client may leave replies unread before its connection is closed
/// @param commandTimeoutMillis the timeout of an operation
public record ConnectionLimits(
        RequestLimits request,
        int unansweredMax,
        int operationsInFlightMax,
        long memoryBytesSoft,
        long memoryBytesHard,
        long stallMillis,
        long commandTimeoutMillis) {}
