package dsqlsim.apptest;

import java.lang.reflect.Method;
import org.junit.platform.commons.support.AnnotationSupport;

/** Says how to repeat a run of one test method, in the terms of the build tool that runs it. */
record ReplayAdvice(Class<?> type, Method method) {
    /** Gradle sets this system property in its test processes. */
    private static final String GRADLE = "org.gradle.test.worker";

    /** The advice outside a test framework. */
    static String inCode(FaultPlan plan) {
        return "Replay: new SimulatedApp(FaultPlan.parse(\"" + plan + "\"))";
    }

    /** The test in the form of Maven's {@code -Dtest}. */
    String test() {
        return type.getName().substring(type.getName().lastIndexOf('.') + 1) + "#" + method.getName();
    }

    String of(FaultPlan plan) {
        String command = System.getProperty(GRADLE) == null
                ? "Replay: mvn test -Dtest='" + test() + "'"
                : "Replay, if the build passes dsqlsim's properties to its tests: gradle test --tests '"
                        + type.getName() + "." + method.getName() + "'";
        String annotation = AnnotationSupport.isAnnotated(method, DsqlTest.class)
                ? "Replay in any tool: @DsqlTest(replay = \"" + plan + "\")\n"
                : "";
        return annotation + command + " -D" + FaultPlan.REPLAY + "=" + plan;
    }
}
