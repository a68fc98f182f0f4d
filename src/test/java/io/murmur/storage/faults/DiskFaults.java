package io.murmur.storage.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/// Injects disk faults into one process, under the control of a test.
public final class DiskFaults {

    private final Path library;
    private final Path control;

    /// @param folder the directory for the library and its control file
    public DiskFaults(Path folder) throws IOException, InterruptedException {
        this.library = Interposer.compile(folder, "diskfault");
        this.control = folder.resolve("control");
        clear();
    }

    /// Returns the environment variables that make a process subject to the faults.
    public Map<String, String> environment() {
        return Map.of("LD_PRELOAD", library.toString(), "DISK_FAULT", control.toString());
    }

    /// Sets the faults from now on; `diskfault.c` describes the words.
    public void set(String words) throws IOException {
        Path fresh = control.resolveSibling("control.new");
        Files.writeString(fresh, words + "\n");
        Files.move(fresh, control, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /// Ends all faults.
    public void clear() throws IOException {
        set("");
    }
}
