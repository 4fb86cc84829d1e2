package dsqlsim.trace;

import dsqlsim.trace.TracedAttempt.TracedMessage;
import dsqlsim.trace.Tracer.Labels;
import dsqlsim.world.Message;
import dsqlsim.world.Subject;
import dsqlsim.world.World;
import java.util.HashMap;
import java.util.Map;

/** Follows messages from where they are sent to what becomes of them. */
abstract class MessageFollower implements Tracer {
    final Subject subject = new Subject();
    // Looked up, never iterated.
    private final Map<Message<?>, TracedMessage> underWay = new HashMap<>();
    World world;
    Labels labels;

    @Override
    public final void attach(World to, Labels called) {
        world = to;
        labels = called;
        subject.useDsqlCodes(called.dsql());
    }

    final void follow(Message<?> message, TracedMessage hop) {
        underWay.put(message, hop);
    }

    @Override
    public final void held(Message<?> message) {
        TracedMessage hop = underWay.get(message);
        if (hop != null && hop.heldAt < 0) {
            hop.heldAt = world.now();
            changed(hop);
        }
    }

    @Override
    public final void lost(Message<?> message) {
        TracedMessage hop = underWay.remove(message);
        if (hop != null) {
            hop.lostAt = world.now();
            changed(hop);
        }
        gone(message, false);
    }

    @Override
    public final void delivered(Message<?> message) {
        TracedMessage hop = underWay.remove(message);
        if (hop != null) {
            hop.arrive(world.now());
            changed(hop);
        }
        gone(message, true);
    }

    /** A message that is followed arrived, was lost, or has to wait. */
    void changed(TracedMessage hop) {}

    /** The way of any message has ended. */
    void gone(Message<?> message, boolean arrived) {}
}
