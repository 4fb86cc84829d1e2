package dsqlsim.apptest.control;

import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Defines a class inside the JDK that forwards to {@link JdkHooks}, because JDK classes cannot see the class path. */
final class JdkBridge {
    private static final String NAME = "java/util/concurrent/DsqlsimBridge";
    private static final Type HANDLE = Type.getType(MethodHandle.class);
    private static final Map<String, Method> HOOKS = new TreeMap<>();

    static {
        for (Method method : JdkHooks.class.getDeclaredMethods()) {
            if (!method.isSynthetic()) {
                HOOKS.put(method.getName(), method);
            }
        }
    }

    private JdkBridge() {}

    static void install(Instrumentation jvm) throws ReflectiveOperationException {
        Set<Module> own = Set.of(JdkBridge.class.getModule());
        jvm.redefineModule(
                Object.class.getModule(),
                Set.of(),
                Map.of(),
                Map.of(Executor.class.getPackageName(), own, Lock.class.getPackageName(), own),
                Set.of(),
                Map.of());
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        Class<?> bridge = MethodHandles.privateLookupIn(Executor.class, lookup).defineClass(generate());
        for (Method hook : HOOKS.values()) {
            bridge.getField(hook.getName()).set(null, lookup.unreflect(hook));
        }
        // Linking a call or loading a class can take a lock, so these must be ready before the first lock calls them.
        lookup.ensureInitialized(JdkInternals.class);
        lookup.ensureInitialized(CallerKind.class);
        bridge.getMethod("park", long.class, boolean.class).invoke(null, 0L, false);
        bridge.getMethod("unpark", Object.class).invoke(null, Thread.currentThread());
    }

    /** Writes a call of a hook, whose arguments are on the stack. */
    static void call(MethodVisitor code, String hook) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, NAME, hook, Type.getMethodDescriptor(HOOKS.get(hook)), false);
    }

    /** Generates, for each hook, a field with its handle and a static method that invokes the handle. */
    private static byte[] generate() {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL, NAME, null, "java/lang/Object", null);
        int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC;
        HOOKS.forEach((name, hook) -> {
            String descriptor = Type.getMethodDescriptor(hook);
            writer.visitField(access, name, HANDLE.getDescriptor(), null, null).visitEnd();
            MethodVisitor code = writer.visitMethod(access, name, descriptor, null, null);
            code.visitCode();
            code.visitFieldInsn(Opcodes.GETSTATIC, NAME, name, HANDLE.getDescriptor());
            int slot = 0;
            for (Type parameter : Type.getArgumentTypes(hook)) {
                code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
                slot += parameter.getSize();
            }
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, HANDLE.getInternalName(), "invokeExact", descriptor, false);
            code.visitInsn(Type.getReturnType(hook).getOpcode(Opcodes.IRETURN));
            code.visitMaxs(0, 0);
            code.visitEnd();
        });
        writer.visitEnd();
        return writer.toByteArray();
    }
}
