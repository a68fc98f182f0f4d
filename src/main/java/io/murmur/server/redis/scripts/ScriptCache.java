package io.murmur.server.redis.scripts;

import io.murmur.script.ScriptSource;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Scripts by digest, up to a total size. The least recently used script is evicted first. Not thread-safe.
final class ScriptCache {

    /// The least that a script counts, for its entry and its digest.
    private static final int SCRIPT_BYTES_MIN = 512;

    private final LinkedHashMap<String, ScriptSource> scripts = new LinkedHashMap<>(16, 0.75f, true);
    private final long bytesMax;
    private long bytes;

    ScriptCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    static int weightOf(ScriptSource script) {
        return Math.max(SCRIPT_BYTES_MIN, script.code().length());
    }

    @Nullable
    ScriptSource get(String digest) {
        return scripts.get(digest);
    }

    void put(ScriptSource script) {
        bytes += scripts.put(script.digest(), script) == null ? weightOf(script) : 0;
        while (bytes > bytesMax) {
            bytes -= weightOf(scripts.pollFirstEntry().getValue());
        }
    }

    List<ScriptSource> all() {
        return List.copyOf(scripts.values());
    }

    void clear() {
        scripts.clear();
        bytes = 0;
    }
}
