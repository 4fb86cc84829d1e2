package dsqlsim.apptest.control;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites a class so that its sleeps, clocks and random numbers go to {@link VirtualTime} and {@link VirtualRandomness}. */
final class CallRewriter extends MethodVisitor {
    private static final int METHOD_REFERENCE = 10;
    private static final int INTERFACE_METHOD_REFERENCE = 11;
    private static final String TIME = Type.getInternalName(VirtualTime.class);
    private static final String RANDOMNESS = Type.getInternalName(VirtualRandomness.class);
    private static final String GUARD = Type.getInternalName(ThreadGuard.class);
    private static final String CLOCK = "Ljava/time/Clock;";

    private static final Map<String, String> SUBCLASSES = Map.of(
            "java/util/Random", Type.getInternalName(VirtualRandomness.ActorRandom.class),
            "java/security/SecureRandom", Type.getInternalName(VirtualRandomness.ActorSecureRandom.class));
    /** Constructors without parameters that get one long value instead. */
    private static final Map<String, Handle> ARGUMENTS = Map.of(
            "java/util/Date", new Handle(Opcodes.H_INVOKESTATIC, TIME, "currentTimeMillis", "()J", false),
            "java/util/SplittableRandom", new Handle(Opcodes.H_INVOKESTATIC, RANDOMNESS, "seed", "()J", false));

    private static final Set<String> HAND_OVER_NAMES = Set.of(
            "start",
            "startVirtualThread",
            "submit",
            "execute",
            "invokeAll",
            "invokeAny",
            "schedule",
            "scheduleAtFixedRate",
            "scheduleWithFixedDelay",
            "runAsync",
            "supplyAsync",
            "parallelStream",
            "parallel");
    private static final Pattern HAND_OVER_OWNERS = Pattern.compile("java/lang/Thread([$]Builder.*)?"
            + "|java/util/(Timer|Collection|\\w*List|\\w*Set|stream/\\w+)"
            + "|java/util/concurrent/(\\w*ExecutorService|\\w*PoolExecutor|ForkJoinPool|CompletableFuture)");

    /** The replacements by owner, name and descriptor of the original. */
    private static final Map<String, Handle> REPLACEMENTS = new HashMap<>(); // Looked up, never iterated.

    static {
        for (Class<?> holder : List.of(VirtualTime.class, VirtualRandomness.class)) {
            Arrays.stream(holder.getMethods())
                    .filter(each -> each.isAnnotationPresent(Replaces.class))
                    .forEach(CallRewriter::register);
        }
    }

    /** The number of objects whose class was replaced and whose constructor has not been called yet. */
    private int unconstructed;

    private CallRewriter(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    private static void register(Method method) {
        Type[] parameters = Type.getArgumentTypes(method);
        Handle replacement = new Handle(
                Opcodes.H_INVOKESTATIC,
                Type.getInternalName(method.getDeclaringClass()),
                method.getName(),
                Type.getMethodDescriptor(method),
                false);
        for (Class<?> owner : method.getAnnotation(Replaces.class).value()) {
            int receivers = parameters.length > 0 && method.getParameterTypes()[0].isAssignableFrom(owner) ? 1 : 0;
            String descriptor = Type.getMethodDescriptor(
                    Type.getReturnType(method), Arrays.copyOfRange(parameters, receivers, parameters.length));
            REPLACEMENTS.put(Type.getInternalName(owner) + "." + method.getName() + descriptor, replacement);
        }
    }

    /** Returns the rewritten class, or null if it has nothing to rewrite. */
    static byte[] rewrite(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        if (!isAffected(reader)) {
            return null;
        }
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        return new CallRewriter(super.visitMethod(access, name, descriptor, signature, exceptions));
                    }
                },
                0);
        return writer.toByteArray();
    }

    /** Reads only the constant pool, which is much cheaper than visiting the code. */
    private static boolean isAffected(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int at = reader.getItem(i);
            int tag = at == 0 ? 0 : reader.readByte(at - 1);
            if (tag == METHOD_REFERENCE || tag == INTERFACE_METHOD_REFERENCE) {
                String owner = reader.readClass(at, buffer);
                int member = reader.getItem(reader.readUnsignedShort(at + 2));
                String name = reader.readUTF8(member, buffer);
                if (SUBCLASSES.containsKey(owner)
                        || ARGUMENTS.containsKey(owner)
                        || readsClock(owner, name)
                        || name.equals("start")
                        || handsOver(owner, name)
                        || REPLACEMENTS.containsKey(owner + "." + name + reader.readUTF8(member + 2, buffer))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean readsClock(String owner, String name) {
        return name.equals("now") && owner.startsWith("java/time/");
    }

    private static boolean handsOver(String owner, String name) {
        return HAND_OVER_NAMES.contains(name) && HAND_OVER_OWNERS.matcher(owner).matches();
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        boolean replaced = opcode == Opcodes.NEW && SUBCLASSES.containsKey(type);
        unconstructed += replaced ? 1 : 0;
        super.visitTypeInsn(opcode, replaced ? SUBCLASSES.get(type) : type);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        Handle replacement = opcode == Opcodes.INVOKESPECIAL ? null : REPLACEMENTS.get(owner + "." + name + descriptor);
        if (replacement != null) {
            call(replacement.getOwner(), name, replacement.getDesc());
        } else if (name.equals("<init>")) {
            construct(owner, descriptor);
        } else if (readsClock(owner, name)) {
            if (descriptor.startsWith("()")) {
                call(TIME, "systemDefaultZone", "()" + CLOCK);
            } else if (descriptor.startsWith("(" + CLOCK)) {
                call(TIME, "controlled", "(" + CLOCK + ")" + CLOCK);
            } else {
                call(TIME, "system", "(Ljava/time/ZoneId;)" + CLOCK);
            }
            call(owner, name, "(" + CLOCK + ")" + Type.getReturnType(descriptor).getDescriptor());
        } else {
            if (opcode == Opcodes.INVOKEVIRTUAL && name.equals("start") && descriptor.equals("()V")) {
                super.visitInsn(Opcodes.DUP); // Only the receiver tells whether this is a subclass of Thread.
                call(GUARD, "beforeStart", "(Ljava/lang/Object;)V");
            } else if (handsOver(owner, name)) {
                super.visitLdcInsn(owner.substring(owner.lastIndexOf('/') + 1) + "." + name);
                call(GUARD, "beforeHandOver", "(Ljava/lang/String;)V");
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
    }

    private void construct(String owner, String descriptor) {
        if (unconstructed > 0 && SUBCLASSES.containsKey(owner)) {
            unconstructed--;
            super.visitMethodInsn(Opcodes.INVOKESPECIAL, SUBCLASSES.get(owner), "<init>", descriptor, false);
            return;
        }
        Handle argument = descriptor.equals("()V") ? ARGUMENTS.get(owner) : null;
        if (argument != null) {
            call(argument.getOwner(), argument.getName(), argument.getDesc());
        }
        super.visitMethodInsn(Opcodes.INVOKESPECIAL, owner, "<init>", argument == null ? descriptor : "(J)V", false);
    }

    private void call(String owner, String name, String descriptor) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }

    /** Redirects method references such as {@code Thread::sleep}. */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        Object[] changed = arguments.clone();
        String site = descriptor;
        if (bootstrap.getName().equals("metafactory") && arguments[1] instanceof Handle target) {
            Handle replacement = REPLACEMENTS.get(target.getOwner() + "." + target.getName() + target.getDesc());
            if (replacement != null && target.getTag() != Opcodes.H_INVOKESPECIAL) {
                changed[1] = replacement;
                if (Type.getArgumentTypes(descriptor).length == 1) { // A captured receiver must have the exact type.
                    site = Type.getMethodDescriptor(
                            Type.getReturnType(descriptor), Type.getArgumentTypes(replacement.getDesc())[0]);
                }
            }
        }
        super.visitInvokeDynamicInsn(name, site, bootstrap, changed);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        super.visitMaxs(maxStack + 2, maxLocals);
    }
}
