package io.murmur.load.profile;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The stages of a request that CPU time is charged to, and the packages and threads that belong to each.
enum Stage {
    DOOR("door"),
    COORDINATOR("coordinator"),
    REPLICA("replica"),
    SHARD("shard"),
    CONSENSUS("consensus"),
    ENGINE("engine"),
    LOG("log"),
    STORAGE("storage"),
    FRAMES("frames"),
    LINK("link"),
    METRICS("metrics"),
    PEKKO("pekko"),
    NETTY("netty"),
    MURMUR("other of Murmur"),
    GC("gc"),
    COMPILER("compiler"),
    RECORDER("recorder"),
    OTHER("other");

    private final String title;

    Stage(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /// Returns the prefixes of the class names that belong to this stage.
    private List<String> packages() {
        return switch (this) {
            case DOOR -> List.of("io.murmur.server.", "io.murmur.resp.");
            case COORDINATOR -> List.of("io.murmur.actor.coordinator.", "io.murmur.leaderless.operation.");
            case REPLICA ->
                List.of("io.murmur.actor.replica.", "io.murmur.leaderless.replica.", "io.murmur.leaderless.value.");
            case SHARD -> List.of("io.murmur.shard.");
            case CONSENSUS -> List.of("io.murmur.consensus.");
            case ENGINE -> List.of("io.murmur.engine.");
            case LOG -> List.of("io.murmur.storage.log.");
            case LINK -> List.of("io.murmur.transport.link.");
            case METRICS -> List.of("io.murmur.metrics.");
            case STORAGE -> List.of("io.murmur.storage.", "org.rocksdb.");
            case FRAMES -> List.of("io.murmur.transport.wire.", "org.apache.pekko.remote.", "io.aeron.");
            case PEKKO -> List.of("org.apache.pekko.");
            case NETTY -> List.of("io.netty.");
            case MURMUR -> List.of("io.murmur.");
            case RECORDER -> List.of("jdk.jfr.");
            case GC, COMPILER, OTHER -> List.of();
        };
    }

    /// Returns the prefixes of the thread names that belong to this stage.
    private List<String> threads() {
        return switch (this) {
            case STORAGE -> List.of("rocksdb:");
            case GC -> List.of("GC ", "G1 ", "VM Thread", "VM Periodic");
            case COMPILER -> List.of("C1 ", "C2 ");
            case RECORDER -> List.of("JFR ");
            case DOOR,
                    COORDINATOR,
                    REPLICA,
                    SHARD,
                    CONSENSUS,
                    ENGINE,
                    LOG,
                    FRAMES,
                    LINK,
                    METRICS,
                    PEKKO,
                    NETTY,
                    MURMUR,
                    OTHER -> List.of();
        };
    }

    /// Returns the stage of a stack, which is the stage of the topmost class that has one. Time in the JDK and in
    /// libraries is therefore charged to their caller.
    static Stage ofStack(List<String> classesFromTop) {
        for (String name : classesFromTop) {
            for (Stage stage : values()) {
                if (stage.packages().stream().anyMatch(name::startsWith)) {
                    return stage;
                }
            }
        }
        return OTHER;
    }

    /// Returns the stage that all of a thread's time belongs to, or null if the stage depends on the stack.
    static @Nullable Stage ofThread(String name) {
        for (Stage stage : values()) {
            if (stage.threads().stream().anyMatch(name::startsWith)) {
                return stage;
            }
        }
        return null;
    }
}
