package dsqlsim.apptest.control;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Rewrites a method of the JDK so that it calls {@link JdkHooks} where it starts a thread, waits, or reads a clock or a seed. */
final class JdkRewriter extends MethodVisitor {
    private static final String THREAD = "java/lang/Thread";
    private static final String CONCURRENT = "java/util/concurrent/";
    private static final String FORK_JOIN_POOL = CONCURRENT + "ForkJoinPool";
    private static final String GET_TASK = CONCURRENT + "ThreadPoolExecutor.getTask";

    /** Classes that wait or manage threads. */
    private static final Pattern WAITING =
            Pattern.compile("java/lang/Thread(Builders)?|java/util/Timer(Thread)?|" + CONCURRENT
                    + "(locks/(LockSupport|Abstract|Stamped)|\\w*(Executor|Future|Queue)|ForkJoin|DelayScheduler|Phaser|Exchanger"
                    + "|SubmissionPublisher|TimeUnit).*");
    /** Classes that read the wall clock or create a seed for their caller. */
    private static final Pattern READING = Pattern.compile("java/time/Clock([$]System.*)?"
            + "|java/util/(Date|Calendar|GregorianCalendar|Random|concurrent/ThreadLocalRandom)"
            + "|sun/util/locale/provider/CalendarProviderImpl");

    private static final Pattern SUBMISSION =
            Pattern.compile("execute|(lazyS|externalS|s)ubmit.*|invoke.*|schedule.*|awaitQuiescence");
    /** Hooks in classes that every JVM has loaded. Without any of them, threads would escape unnoticed. */
    private static final List<String> ESSENTIAL = List.of(
            "park",
            "unpark",
            "starting",
            "entering",
            "exiting",
            "interrupting",
            "uncaught",
            "await",
            "executing",
            "awaitingTask");

    private static final Set<String> PLACED = ConcurrentHashMap.newKeySet();

    private final String type;
    private final int access;
    private final String name;
    private final String descriptor;
    /** The class and the name of the method, joined by a dot. */
    private final String method;

    private final boolean waiting;

    private JdkRewriter(MethodVisitor next, String type, int access, String name, String descriptor) {
        super(Opcodes.ASM9, next);
        this.type = type;
        this.access = access;
        this.name = name;
        this.descriptor = descriptor;
        method = type + "." + name;
        // Thread is rewritten only at its hooks and in join.
        waiting = type.equals(THREAD)
                ? name.equals("join")
                : WAITING.matcher(type).matches();
    }

    /** Returns true if a JDK class, given by its internal name, needs hooks. */
    static boolean covers(String type) {
        return WAITING.matcher(type).matches() || READING.matcher(type).matches();
    }

    /** The essential hooks for which this JDK had no place. */
    static List<String> missingHooks() {
        return ESSENTIAL.stream().filter(hook -> !PLACED.contains(hook)).toList();
    }

    static byte[] rewrite(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
                        return new JdkRewriter(next, reader.getClassName(), access, name, descriptor);
                    }
                },
                0);
        return writer.toByteArray();
    }

    /** Calls a hook with the given local variables, after the arguments that are on the stack. */
    private void hook(String hook, int... locals) {
        for (int local : locals) {
            mv.visitVarInsn(Opcodes.ALOAD, local);
        }
        PLACED.add(hook);
        JdkBridge.call(mv, hook);
    }

    @Override
    public void visitCode() {
        super.visitCode();
        switch (method) {
            case THREAD + ".start" -> hook("starting", 0);
            case THREAD + ".interrupt" -> hook("interrupting", 0);
            case THREAD + ".dispatchUncaughtException" -> hook("uncaught", 1);
            case "java/lang/ThreadBuilders.newVirtualThread" -> returnPlatformThread();
            case CONCURRENT + "ThreadPoolExecutor.execute" -> hook("executing", 0);
            case CONCURRENT + "ScheduledThreadPoolExecutor.delayedExecute" -> hook("scheduling", 0, 1);
            case CONCURRENT + "ScheduledThreadPoolExecutor.reExecutePeriodic" -> hook("repeating", 1);
            case CONCURRENT + "FutureTask.setException", CONCURRENT + "ForkJoinTask.trySetThrown" ->
                hook("taskFailed", 1);
            case CONCURRENT + "CompletableFuture.encodeThrowable" -> {
                if (descriptor.startsWith("(Ljava/lang/Throwable;)")) { // The other form passes on an earlier failure.
                    hook("taskFailed", 0);
                }
            }
            case "java/util/Timer.sched" -> {
                mv.visitVarInsn(Opcodes.ALOAD, 0);
                mv.visitFieldInsn(Opcodes.GETFIELD, type, "thread", "Ljava/util/TimerThread;");
                hook("timing");
            }
            default -> hookOtherEntries();
        }
    }

    private void hookOtherEntries() {
        if (name.equals("run")
                && descriptor.equals("()V")
                && (type.endsWith("Thread") || type.endsWith("DelayScheduler"))) {
            hook("entering", 0);
        } else if (type.equals(FORK_JOIN_POOL)
                && (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC)) == Opcodes.ACC_PUBLIC
                && SUBMISSION.matcher(name).matches()) {
            hook("pool", 0);
            mv.visitVarInsn(Opcodes.ASTORE, 0); // The method continues with the run's pool as its receiver.
        }
    }

    /** The parameters are the scheduler, the name, the characteristics and the task. */
    private void returnPlatformThread() {
        Label virtual = new Label();
        mv.visitVarInsn(Opcodes.ALOAD, 1);
        mv.visitVarInsn(Opcodes.ILOAD, 2);
        hook("virtualThread", 3);
        mv.visitInsn(Opcodes.DUP);
        mv.visitJumpInsn(Opcodes.IFNULL, virtual);
        mv.visitInsn(Opcodes.ARETURN);
        mv.visitLabel(virtual);
        mv.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {THREAD});
        mv.visitInsn(Opcodes.POP);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String called, String signature, boolean isInterface) {
        String target = owner + "." + called;
        if (!replace(target, signature)) {
            before(target);
            super.visitMethodInsn(opcode, owner, called, signature, isInterface);
            if (type.startsWith(CONCURRENT + "ForkJoin") && called.matches("getProbe|nextSecondarySeed")) {
                hook("probe");
            }
        }
    }

    /** Writes a hook instead of a call, and returns false if the call stays. */
    private boolean replace(String target, String signature) {
        if (target.equals("java/lang/System.currentTimeMillis") && !type.endsWith("Random")) {
            hook(waiting ? "deadlineMillis" : "currentTimeMillis");
        } else if (!waiting) {
            return false;
        } else if (target.equals("java/lang/System.nanoTime")) {
            hook("nanoTime");
        } else if (target.equals(THREAD + ".sleep") && signature.equals("(JI)V")) {
            hook("sleep");
        } else if (target.endsWith(".notify")) {
            hook("signal");
        } else if (target.endsWith(".wait")) {
            if (signature.equals("()V")) {
                mv.visitInsn(Opcodes.LCONST_0);
            } else if (signature.equals("(JI)V")) { // Nanoseconds are rounded up to a millisecond, as the JDK does.
                mv.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Integer", "signum", "(I)I", false);
                mv.visitInsn(Opcodes.I2L);
                mv.visitInsn(Opcodes.LADD);
            }
            hook("await");
        } else {
            return false;
        }
        return true;
    }

    private void before(String target) {
        if (target.equals("jdk/internal/misc/Unsafe.park")) {
            mv.visitInsn(Opcodes.DUP2_X1); // The stack goes from (absolute, time) to (absolute, time, absolute).
            mv.visitInsn(Opcodes.POP2);
            mv.visitInsn(Opcodes.DUP_X2);
            hook("park");
        } else if (target.equals("jdk/internal/misc/Unsafe.unpark")) {
            mv.visitInsn(Opcodes.DUP);
            hook("unpark");
        } else if (method.equals(THREAD + ".exit") && target.equals(THREAD + ".clearReferences")) {
            hook("exiting");
        } else if (method.equals(GET_TASK) && target.matches(".*BlockingQueue\\.(take|poll)")) {
            hook("awaitingTask", 0);
        } else if (type.startsWith(CONCURRENT + "CompletableFuture")
                && target.equals(CONCURRENT + "Executor.execute")) {
            mv.visitInsn(Opcodes.SWAP);
            hook("executor");
            mv.visitInsn(Opcodes.SWAP);
        }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String field, String signature) {
        super.visitFieldInsn(opcode, owner, field, signature);
        if (method.equals(CONCURRENT + "ForkJoinTask.fork") && field.equals("common")) {
            hook("pool");
        }
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.ARETURN && method.equals(GET_TASK)) {
            mv.visitInsn(Opcodes.DUP);
            hook("beginningTask");
        } else if (opcode == Opcodes.ARETURN && method.equals("java/time/Clock.currentInstant")) {
            hook("instant");
        } else if (opcode == Opcodes.LRETURN && method.equals(CONCURRENT + "ThreadLocalRandom.nextSeed")) {
            hook("threadLocalBits");
        }
        super.visitInsn(opcode);
        if (opcode == Opcodes.LXOR && method.equals("java/util/Random.<init>") && descriptor.equals("()V")) {
            hook("seed");
        }
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        super.visitMaxs(maxStack + 2, maxLocals);
    }
}
