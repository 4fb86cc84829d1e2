package dsqlsim.apptest.control;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.sql.DriverManager;
import java.util.Arrays;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.atomic.AtomicReference;
import net.bytebuddy.agent.ByteBuddyAgent;

/** A Java agent that attaches itself, and applies {@link CallRewriter} to the application and {@link JdkRewriter} to the JDK. */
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
            "java/",
            "jdk/",
            "sun/",
            "com/sun/proxy/");

    /** The classes of the driver that are rewritten, for its query and login time-outs and for {@link DatabaseGuard}. */
    private static final List<String> DRIVER_CLASSES =
            List.of("org/postgresql/jdbc/PgStatement", "org/postgresql/Driver");

    private static final AtomicReference<String> FAILURE = new AtomicReference<>();
    private static boolean attached;

    private VirtualAgent() {}

    /** Attaches the agent, unless that has been done. */
    public static synchronized void attach() {
        if (attached) {
            return;
        }
        Instrumentation jvm;
        try {
            jvm = ByteBuddyAgent.install();
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "dsqlsim cannot attach the agent that makes threads and clocks virtual. Run the tests on a JDK that"
                            + " allows attaching, or start the JVM with -javaagent: and the path of byte-buddy-agent.jar.",
                    e);
        }
        try {
            JdkBridge.install(jvm);
            loadRewriters();
        } catch (ReflectiveOperationException | IOException | IllegalArgumentException e) {
            throw new IllegalStateException(unsupportedJdk(e), e);
        }
        jvm.addTransformer(new VirtualAgent(), true);
        retransform(
                jvm,
                Arrays.stream(jvm.getAllLoadedClasses())
                        .filter(each -> jvm.isModifiableClass(each) && hooks(each))
                        .toArray(Class<?>[]::new));
        attached = true;
        DriverManager
                .getDrivers(); // An unused driver may start a thread when it is loaded, which must not happen in a run.
        if (!JdkRewriter.missingHooks().isEmpty()) {
            FAILURE.compareAndSet(null, unsupportedJdk("no place for the hooks " + JdkRewriter.missingHooks()));
        }
    }

    private static String unsupportedJdk(Object cause) {
        return "dsqlsim cannot control the threads of Java " + Runtime.version().feature() + " (" + cause
                + "). Run the tests on Java 25, or add a newer org.ow2.asm:asm to the test dependencies.";
    }

    /** Runs each rewriter once, because the classes that it needs must not be loaded through it. */
    private static void loadRewriters() throws IOException {
        ClassLoader own = VirtualAgent.class.getClassLoader();
        try (InputStream timer = Timer.class.getResourceAsStream("Timer.class")) {
            byte[] sample = timer.readAllBytes();
            JdkRewriter.rewrite(sample);
            CallRewriter.rewrite(own, sample);
        }
        covers(own, "example");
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

    /** Returns true if a class of this name, with dots or slashes, is rewritten as part of the application. */
    static boolean rewrites(String className) {
        String name = className.replace('.', '/');
        for (String prefix : DRIVER_CLASSES) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        for (String prefix : UNTOUCHED) {
            if (name.startsWith(prefix)) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if one of the rewriters applies to a class. */
    static boolean hooks(Class<?> type) {
        String name = type.getName().replace('.', '/');
        return type.getClassLoader() == null ? JdkRewriter.covers(name) : covers(type.getClassLoader(), name);
    }

    private static boolean covers(ClassLoader loader, String name) {
        ClassLoader ancestor = loader;
        while (ancestor != null && !ancestor.equals(VirtualAgent.class.getClassLoader())) {
            ancestor = ancestor.getParent();
        }
        return ancestor != null && rewrites(name);
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
        try {
            if (name == null) {
                return null;
            }
            if (loader == null) {
                return JdkRewriter.covers(name) ? JdkRewriter.rewrite(bytes) : null;
            }
            return covers(loader, name) ? CallRewriter.rewrite(loader, bytes) : null;
        } catch (RuntimeException e) {
            FAILURE.compareAndSet(
                    null,
                    "The class " + name.replace('/', '.') + " keeps real time, because it could not be rewritten (" + e
                            + "). Add a newer org.ow2.asm:asm to the test dependencies.");
            return null;
        }
    }
}
