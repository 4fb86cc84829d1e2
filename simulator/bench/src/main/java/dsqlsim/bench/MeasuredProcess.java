package dsqlsim.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The measure of a whole process: how much it did, and the processor time that it took for that, with its start, its compiler and its
 * collector. Time on a clock says little on a machine that does other things as well.
 *
 * @param amount what it did, such as transactions
 * @param seconds processor time
 */
record MeasuredProcess(double amount, double seconds) {
    private static final String MARK = "measured ";

    double perSecond() {
        return amount / seconds;
    }

    /** What a measured process says as its last word. */
    static void print(double amount) {
        com.sun.management.OperatingSystemMXBean system =
                (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        System.out.println(MARK + amount + " " + system.getProcessCpuTime() / 1e9);
    }

    /** Runs a class of these benchmarks in a process of its own, with the options of the launcher. */
    static MeasuredProcess of(Class<?> main, List<String> options, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"), "-XX:+UseSerialGC", "-XX:-UsePerfData"));
        if (System.getProperty("os.name").equals("Linux")) {
            command.add("-XX:+UseTransparentHugePages");
        }
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int at = text.lastIndexOf(MARK);
        if (process.waitFor() != 0 || at < 0) {
            throw new IllegalStateException(command + " failed: " + text);
        }
        String[] words = text.substring(at + MARK.length()).trim().split(" ");
        return new MeasuredProcess(Double.parseDouble(words[0]), Double.parseDouble(words[1]));
    }
}
