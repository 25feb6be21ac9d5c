package muster.lab;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** System calls that change this process, for which the JDK has no methods. */
public final class CurrentProcess {

    private CurrentProcess() {}

    /**
     * Replaces this process by a program that gets this process's command line as further arguments (execv(3)). The process id, the
     * environment and open files stay. No shutdown hook runs, and no buffer is flushed. Never returns.
     *
     * @param wrapper the absolute path of the program, and its first arguments
     * @throws IllegalStateException if the program cannot be executed
     */
    public static void restartThrough(List<String> wrapper) {
        try (Arena memory = Arena.ofConfined()) {
            List<MemorySegment> words = new ArrayList<>();
            wrapper.forEach(word -> words.add(memory.allocateFrom(word)));
            // The bytes are passed on as they are, because decoding them loses characters in some locales.
            byte[] line = Files.readAllBytes(Path.of("/proc/self/cmdline"));
            MemorySegment copy = memory.allocateFrom(ValueLayout.JAVA_BYTE, line);
            for (int i = 0; i < line.length; i++) {
                if (i == 0 || line[i - 1] == 0) {
                    words.add(copy.asSlice(i));
                }
            }
            MemorySegment vector = memory.allocate(ValueLayout.ADDRESS, words.size() + 1L);
            for (int i = 0; i < words.size(); i++) {
                vector.setAtIndex(ValueLayout.ADDRESS, i, words.get(i));
            }
            MethodHandle execv = function("execv", FunctionDescriptor.ofVoid(ValueLayout.ADDRESS, ValueLayout.ADDRESS));
            execv.invokeExact(words.getFirst(), vector);
        } catch (Throwable e) {
            throw new IllegalStateException("execv(3) cannot be called", e);
        }
        throw new IllegalStateException("cannot execute " + wrapper.getFirst());
    }

    /** Sets the permissions that new files of this process and of its children do not get (umask(2)). */
    public static void setUmask(int mask) {
        try {
            function("umask", FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT)).invokeExact(mask);
        } catch (Throwable e) {
            throw new IllegalStateException("umask(2) cannot be called", e);
        }
    }

    /** Returns a function of the C library. */
    @SuppressWarnings("restricted")
    static MethodHandle function(String name, FunctionDescriptor signature) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature);
    }
}
