package dsqlsim.apptest.control;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import net.bytebuddy.agent.ByteBuddyAgent;

/** A Java agent that attaches itself, and applies {@link CallRewriter} to the application and its libraries. */
public final class VirtualAgent implements ClassFileTransformer {
    /** The simulator, the driver, loggers and test tools keep real time. */
    private static final List<String> UNTOUCHED = List.of(
            "dsqlsim/",
            "org/postgresql/",
            "org/objectweb/asm/",
            "net/bytebuddy/",
            "org/junit/",
            "org/opentest4j/",
            "net/jqwik/",
            "org/assertj/",
            "org/mockito/",
            "org/jacoco/",
            "org/apache/maven/",
            "org/gradle/",
            "worker/org/gradle/",
            "com/intellij/",
            "ch/qos/logback/",
            "org/apache/logging/",
            "org/slf4j/",
            "jdk/",
            "com/sun/proxy/");

    /** The one class of the driver that is rewritten, for its query time-out. */
    private static final String STATEMENT = "org/postgresql/jdbc/PgStatement";

    private static final AtomicReference<String> FAILURE = new AtomicReference<>();
    private static boolean attached;

    private VirtualAgent() {}

    /** Attaches the agent, unless that has been done. */
    public static synchronized void attach() {
        if (attached) {
            return;
        }
        try {
            Instrumentation jvm = ByteBuddyAgent.install();
            Class.forName(
                    CallRewriter.class.getName()); // It must be ready before the first class is loaded through it.
            jvm.addTransformer(new VirtualAgent(), true);
            Class<?>[] loaded = Arrays.stream(jvm.getAllLoadedClasses())
                    .filter(each -> jvm.isModifiableClass(each)
                            && covers(each.getClassLoader(), each.getName().replace('.', '/')))
                    .toArray(Class<?>[]::new);
            retransform(jvm, loaded);
            attached = true;
        } catch (IllegalStateException | ClassNotFoundException e) {
            throw new IllegalStateException(
                    "dsqlsim cannot attach the agent that makes sleeps and clocks virtual. Run the tests on a JDK that"
                            + " allows attaching, or start the JVM with -javaagent: and the path of byte-buddy-agent.jar.",
                    e);
        }
    }

    /** The JVM rejects a whole batch if one class cannot be linked, so a failed batch is halved. */
    private static void retransform(Instrumentation jvm, Class<?>[] classes) {
        try {
            if (classes.length > 0) {
                jvm.retransformClasses(classes);
            }
        } catch (UnmodifiableClassException | LinkageError | InternalError e) {
            if (classes.length > 1) { // A single class that cannot be linked cannot run either.
                retransform(jvm, Arrays.copyOfRange(classes, 0, classes.length / 2));
                retransform(jvm, Arrays.copyOfRange(classes, classes.length / 2, classes.length));
            }
        }
    }

    /** Describes a class that could not be rewritten, or returns null. */
    public static String failure() {
        return FAILURE.get();
    }

    private static boolean covers(ClassLoader loader, String name) {
        ClassLoader ancestor = loader;
        while (ancestor != null && !ancestor.equals(VirtualAgent.class.getClassLoader())) {
            ancestor = ancestor.getParent();
        }
        if (ancestor == null || name == null) {
            return false;
        }
        for (String prefix : UNTOUCHED) {
            if (name.startsWith(prefix)) {
                return name.equals(STATEMENT);
            }
        }
        return true;
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
        try {
            return covers(loader, name) ? CallRewriter.rewrite(bytes) : null;
        } catch (RuntimeException e) {
            FAILURE.compareAndSet(
                    null,
                    "The class " + name.replace('/', '.') + " keeps real time, because it could not be rewritten (" + e
                            + "). Add a newer org.ow2.asm:asm to the test dependencies.");
            return null;
        }
    }
}
