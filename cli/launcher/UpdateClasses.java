import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Rewrites the classes of a package in the class file format of this JDK: {@code java UpdateClasses.java JAR PACKAGE}. The ahead-of-time cache
 * leaves out classes whose format is older than Java 6, so that each start would read and verify them again. Their code stays the same.
 */
final class UpdateClasses {

    private static final int CURRENT = ClassFile.latestMajorVersion();

    private UpdateClasses() {}

    public static void main(String[] arguments) throws IOException {
        Path jar = Path.of(arguments[0]);
        try (FileSystem content = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.walk(content.getPath(arguments[1]));
                URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            ClassFile format = ClassFile.of(
                    ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                    ClassFile.ClassHierarchyResolverOption.of(
                            ClassHierarchyResolver.ofResourceParsing(loader).orElse(ClassHierarchyResolver.defaultResolver())));
            for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                Files.write(file, update(format, Files.readAllBytes(file)));
            }
        }
    }

    private static byte[] update(ClassFile format, byte[] content) {
        ClassModel old = format.parse(content);
        if (old.majorVersion() >= ClassFile.JAVA_6_VERSION) {
            return content;
        }
        // Without a transformation of the methods, they would be copied without the stack maps that newer formats need.
        return format.transformClass(
                old,
                ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
                        .andThen((builder, element) -> builder.with(
                                element instanceof ClassFileVersion ? ClassFileVersion.of(CURRENT, 0) : element)));
    }
}
