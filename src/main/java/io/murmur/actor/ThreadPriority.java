package io.murmur.actor;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lowers the priority of threads for background work with `setpriority`(2). They run when a core is idle, and get a
/// small share if all cores are busy. Java's own thread priorities have no effect on Linux.
public final class ThreadPriority {

    private static final Logger LOG = LoggerFactory.getLogger(ThreadPriority.class);

    /// The nice value. It gives a thread a tenth of the CPU time of a normal thread, which is enough to avoid
    /// stalling work that depends on the thread.
    private static final int NICE = 10;

    private static final int PRIO_PROCESS = 0;
    private static final int CALLING_THREAD = 0;

    private ThreadPriority() {}

    /// Lowers the priority of the calling thread permanently. Only does something on Linux: on other systems the call
    /// would affect the whole process.
    public static void lowerForCurrentThread() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return;
        }
        if (Native.LOWER_PRIORITY.getAsInt() != 0) {
            LOG.warn("Background work runs at normal priority, because setpriority(2) failed");
        }
    }

    /// Holds the native call, so that it is linked only on first use.
    private static final class Native {
        // bin/murmur permits native calls (--enable-native-access).
        @SuppressWarnings("restricted")
        private static final MethodHandle SET_PRIORITY = Linker.nativeLinker()
                .downcallHandle(
                        Linker.nativeLinker().defaultLookup().findOrThrow("setpriority"),
                        FunctionDescriptor.of(
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_INT));

        // This is `setpriority(PRIO_PROCESS, 0, NICE)`. On Linux, the id 0 means the calling thread.
        private static final IntSupplier LOWER_PRIORITY = MethodHandleProxies.asInterfaceInstance(
                IntSupplier.class, MethodHandles.insertArguments(SET_PRIORITY, 0, PRIO_PROCESS, CALLING_THREAD, NICE));
    }
}
