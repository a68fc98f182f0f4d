package io.murmur.server.redis.connection;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.machine.NodeId;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.server.redis.causal.WrittenEvents;
import io.murmur.server.redis.cluster.ClusterView;
import io.murmur.server.redis.move.CommandGate;
import io.murmur.server.redis.move.EarlierAttempts;
import io.murmur.server.redis.pubsub.KeyEvents;
import io.murmur.server.redis.session.ServerStatistics;
import io.murmur.server.redis.session.SessionDirectory;
import io.murmur.server.redis.statistics.LookupCounter;
import io.murmur.server.redis.trace.CommandSampler;
import io.murmur.server.redis.trace.SlowLog;
import io.netty.channel.EventLoopGroup;
import java.time.InstantSource;

/// The dependencies that all connections share.
///
/// @param self the id of this node
/// @param subscriberLoops the event loops that take over a connection when it first subscribes
public record ConnectionDependencies(
        NodeId self,
        ClusterView cluster,
        ConnectionLimits limits,
        ClientOperations operations,
        SessionDirectory sessions,
        ServerStatistics statistics,
        LookupCounter lookups,
        MemoryBudget budget,
        LargeArguments largeArguments,
        WriteGate writeGate,
        CommandGate moves,
        EarlierAttempts earlierAttempts,
        SlowLog slowLog,
        CommandSampler sampler,
        WrittenEvents writtenEvents,
        KeyEvents keyEvents,
        Tracking tracking,
        Monitors monitors,
        EventLoopGroup subscriberLoops,
        InstantSource wallClock) {}
