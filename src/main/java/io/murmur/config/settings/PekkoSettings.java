package io.murmur.config.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.murmur.transport.tls.TlsMode;
import io.murmur.transport.wire.FrameLimits;
import java.util.LinkedHashMap;
import java.util.Map;

/// Creates the configuration of the actor system.
///
/// It merges four layers. From highest to lowest priority these are: values derived from Murmur's settings, the
/// section `pekko` of the configuration, Murmur's requirements (`pekko.conf` beside this class), and Pekko's defaults.
public final class PekkoSettings {

    /// The name of all actor systems of a cluster. It is part of every actor's path.
    public static final String SYSTEM_NAME = "murmur";

    /// The dispatcher of the readers: a few threads that may block on the disk.
    public static final String READER_DISPATCHER = "murmur.dispatchers.readers";

    /// The dispatcher of the lanes and their journal: one thread for each lane, which may block on the disk.
    public static final String LANE_DISPATCHER = "murmur.dispatchers.lanes";

    /// The dispatcher of membership: one thread, so that a busy lane delays no heartbeat.
    public static final String MEMBERSHIP_DISPATCHER = "murmur.dispatchers.membership";

    /// The dispatcher for anti-entropy and scrubbing: one thread. It has normal priority, because it also carries
    /// the writes of `passive` namespaces and of links. Its other jobs pace themselves.
    public static final String BACKGROUND_DISPATCHER = "murmur.dispatchers.background";

    /// The space that a message reserves for the header that Artery writes before a frame: two actor paths and a
    /// manifest.
    private static final int ARTERY_HEADER_BYTES = 16 * 1024;

    private PekkoSettings() {}

    /// Returns the Pekko configuration of one node.
    ///
    /// @param config the complete configuration, of which the sections `murmur` and `pekko` are used
    /// @param readers the number of readers, each of which needs a thread
    /// @param lanes the number of lanes, likewise
    /// @param tls whether connections between nodes are encrypted
    static Config of(Config config, NodePlace place, FrameLimits frames, int readers, int lanes, TlsMode tls) {
        Map<String, Object> derived = new LinkedHashMap<>();
        String artery = "pekko.remote.artery.";
        derived.put(artery + "canonical.hostname", place.address().host());
        derived.put(artery + "canonical.port", place.address().port());
        derived.put(artery + "bind.hostname", place.bindHost());
        derived.put(artery + "bind.port", place.internalListenPort());
        derived.put(artery + "advanced.maximum-frame-size", frames.frameBytesMax() + ARTERY_HEADER_BYTES);
        if (tls != TlsMode.OFF) {
            derived.put(artery + "transport", "tls-tcp");
        }
        derived.put(READER_DISPATCHER + ".thread-pool-executor.fixed-pool-size", readers);
        derived.put(LANE_DISPATCHER + ".thread-pool-executor.fixed-pool-size", lanes);
        Config derivedConfig = ConfigFactory.parseMap(derived, "from other keys of murmur");
        return derivedConfig
                .withFallback(withoutMovedClasses(config))
                .withFallback(requiredConfig())
                .withFallback(ConfigFactory.defaultReference(PekkoSettings.class.getClassLoader()));
    }

    /// Drops the entries that name the serializer and the frame by their package up to Murmur 0.5. A configuration
    /// may have copied them from `pekko.conf`, which now supplies the current names.
    private static Config withoutMovedClasses(Config config) {
        String serializer = "pekko.actor.serializers.murmur-frame";
        Config current = config.withoutPath("pekko.actor.serialization-bindings.\"io.murmur.wire.Frame\"");
        return config.hasPath(serializer) && config.getAnyRef(serializer).equals("io.murmur.wire.FrameSerializer")
                ? current.withoutPath(serializer)
                : current;
    }

    /// Returns `complete` with a limit for the number of connections. Pekko closes connections beyond the limit.
    static Config withChannelLimit(Config complete, int channels) {
        return complete.withValue("pekko.io.tcp.max-channels", ConfigValueFactory.fromAnyRef(channels));
    }

    /// Returns the configuration that every actor system of Murmur needs, regardless of the settings. Tests also use
    /// it.
    public static Config requiredConfig() {
        return ConfigFactory.parseResources(PekkoSettings.class, "pekko.conf");
    }
}
