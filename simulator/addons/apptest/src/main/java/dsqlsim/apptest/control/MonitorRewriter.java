package dsqlsim.apptest.control;

import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites a method of the application so that it tells {@link ThreadGuard} when it enters a monitor, starts to run as a thread, logs a task's exception, or returns a singleton. */
final class MonitorRewriter extends MethodVisitor {
    private static final String GUARD = Type.getInternalName(ThreadGuard.class);
    private static final int VERSION_OFFSET = 6;
    /** The classes in which Spring handles an exception of a {@code @Scheduled} or {@code @Async} method. */
    private static final Set<String> ERROR_HANDLERS = Set.of(
            "org/springframework/scheduling/support/TaskUtils$LoggingErrorHandler",
            "org/springframework/aop/interceptor/AsyncExecutionAspectSupport");

    /** Quartz registers schedulers and data sources by name, which the nodes of a cluster share. */
    private static final Set<String> PROCESS_SINGLETONS =
            Set.of("org/quartz/impl/SchedulerRepository", "org/quartz/utils/DBConnectionManager");

    /** Spring Batch registers running jobs and steps by their ids, which every run uses again. A crash leaves an entry behind. */
    private static final String BATCH_REGISTRY =
            "org/springframework/batch/core/scope/context/SynchronizationManagerSupport";

    private final ClassReader type;
    private final int access;
    private final boolean mayRunThread;
    private final boolean handlesErrors;
    private final boolean returnsSingleton;
    private final Runnable changed;

    MonitorRewriter(MethodVisitor next, ClassReader type, int access, String signature, Runnable changed) {
        super(Opcodes.ASM9, next);
        this.type = type;
        this.access = access;
        this.changed = changed;
        handlesErrors = signature.startsWith("handleError(Ljava/lang/Throwable;")
                && ERROR_HANDLERS.contains(type.getClassName());
        returnsSingleton = signature.startsWith("getInstance()") && PROCESS_SINGLETONS.contains(type.getClassName());
        mayRunThread = signature.equals("run()V") && !"java/lang/Object".equals(type.getSuperName());
    }

    @Override
    public void visitCode() {
        super.visitCode();
        boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
        if (mayRunThread && !isStatic) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            guard("entering");
        }
        if (handlesErrors) {
            super.visitVarInsn(Opcodes.ALOAD, 1);
            guard("taskFailed");
        }
        if ((access & Opcodes.ACC_SYNCHRONIZED) == 0) {
            return;
        }
        if (!isStatic) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
        } else if (type.readShort(VERSION_OFFSET) >= Opcodes.V1_5) {
            super.visitLdcInsn(Type.getObjectType(type.getClassName()));
        } else { // Older class files have no class constants.
            super.visitLdcInsn(type.getClassName().replace('/', '.'));
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, "java/lang/Class", "forName", "(Ljava/lang/String;)Ljava/lang/Class;", false);
        }
        guard("insideMethod");
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.MONITORENTER) {
            super.visitInsn(Opcodes.DUP);
            guard("beforeBlock");
        } else if (opcode == Opcodes.ARETURN && returnsSingleton) {
            ownSingleton(type.getClassName());
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        super.visitFieldInsn(opcode, owner, name, descriptor);
        if (opcode == Opcodes.GETSTATIC && descriptor.equals("L" + BATCH_REGISTRY + ";")) {
            ownSingleton(BATCH_REGISTRY);
        }
    }

    /** Replaces the object on the stack with the one of the caller's instance. */
    private void ownSingleton(String className) {
        changed.run();
        super.visitMethodInsn(
                Opcodes.INVOKESTATIC, GUARD, "ownSingleton", "(Ljava/lang/Object;)Ljava/lang/Object;", false);
        super.visitTypeInsn(Opcodes.CHECKCAST, className);
    }

    private void guard(String method) {
        changed.run();
        super.visitMethodInsn(Opcodes.INVOKESTATIC, GUARD, method, "(Ljava/lang/Object;)V", false);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        super.visitMaxs(maxStack + 1, maxLocals);
    }
}
