package dsqlsim.apptest.control;

import com.google.common.base.Splitter;
import java.lang.StackWalker.Option;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The kinds of code on whose behalf the JDK waits, starts a thread or reads a clock. The stack shows which one it is. */
enum CallerKind {
    /** Its threads, waits, clocks and random numbers are virtual. */
    APPLICATION,
    /** A test tool or the driver. It may run or wait for application code, so its threads and waits are virtual. */
    TOOL,
    /** A logger, the simulator, or a subsystem of the JDK with threads of its own. Everything is real. */
    HOUSEKEEPING,
    /** Code that only passes a call on, so that its own caller decides. */
    INTERMEDIATE;

    /** The system property that lists more prefixes of housekeeping classes. */
    static final String REAL_THREADS = "dsqlsim.real-threads";

    private static final Pattern INTERMEDIATES = Pattern.compile(
            "java\\.util\\.(?!logging|prefs|zip|jar).*"
                    + "|java\\.lang\\.(?!ref\\.|Process|ClassLoader|Runtime|Shutdown|ApplicationShutdown).*"
                    + "|java\\.(time\\.|security\\.AccessController).*|jdk\\.(proxy|random|internal\\.(reflect|vm|util|random)).*"
                    + "|jdk\\.internal\\.misc\\.ThreadFlock.*|sun\\.util\\.locale\\..*|com\\.sun\\.proxy\\..*|dsqlsim\\.apptest\\..*");
    private static final Pattern HOUSEKEEPERS =
            Pattern.compile("(dsqlsim|ch\\.qos\\.logback|org\\.apache\\.(logging|maven)"
                    + "|org\\.(slf4j|jacoco|gradle)|worker\\.org\\.gradle|com\\.intellij|net\\.bytebuddy)\\..*"
                    + "|org\\.postgresql\\.util\\.(LazyCleaner|SharedTimer).*"
                    + "|org\\.springframework\\.boot\\.autoconfigure\\..*(Preinitializ|OnClassCondition).*");

    private static final List<String> REAL_PREFIXES =
            Splitter.on(',').trimResults().omitEmptyStrings().splitToList(System.getProperty(REAL_THREADS, ""));

    /** Hidden frames show the class in which a method reference was written. */
    private static final StackWalker STACK =
            StackWalker.getInstance(Set.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES));

    private static final ClassValue<CallerKind> KINDS = new ClassValue<>() {
        @Override
        protected CallerKind computeValue(Class<?> type) {
            return of(type);
        }
    };

    private static CallerKind of(Class<?> type) {
        String name = type.getName();
        if (INTERMEDIATES.matcher(name).matches()) {
            return INTERMEDIATE;
        }
        ClassLoader loader = type.getClassLoader();
        if (loader == null || loader.equals(ClassLoader.getPlatformClassLoader()) || isHousekeeper(name)) {
            return HOUSEKEEPING;
        }
        return VirtualAgent.rewrites(name) ? APPLICATION : TOOL;
    }

    /** Returns true for a class outside the JDK whose threads and waits are real. */
    static boolean isHousekeeper(String name) {
        return HOUSEKEEPERS.matcher(name).matches() || REAL_PREFIXES.stream().anyMatch(name::startsWith);
    }

    /** Returns true if the innermost code of a stack, apart from intermediate frames, is such a class. */
    static boolean isHousekeeping(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .map(StackTraceElement::getClassName)
                .filter(name ->
                        !name.startsWith("jdk.") && !INTERMEDIATES.matcher(name).matches())
                .limit(1)
                .anyMatch(CallerKind::isHousekeeper);
    }

    /** A stack of only intermediate frames belongs to a pool thread of the application. */
    static CallerKind ofThisCall() {
        return STACK.walk(frames -> frames.map(frame -> KINDS.get(frame.getDeclaringClass()))
                .filter(kind -> kind != INTERMEDIATE)
                .findFirst()
                .orElse(APPLICATION));
    }

    /** The calling actor if the waits and threads of this call are virtual, else null. */
    static @Nullable Actor waitingActor() {
        Actor actor = Actor.controlled();
        return actor == null || Actor.inRealTime(CallerKind::ofThisCall) == HOUSEKEEPING ? null : actor;
    }

    /** The calling actor if the clocks and random numbers of this call are virtual, else null. */
    static @Nullable Actor applicationActor() {
        Actor actor = Actor.controlled();
        return actor != null && Actor.inRealTime(CallerKind::ofThisCall) == APPLICATION ? actor : null;
    }
}
