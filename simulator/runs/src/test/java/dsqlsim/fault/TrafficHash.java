package dsqlsim.fault;

import dsqlsim.trace.Tracer;
import dsqlsim.world.Message;
import dsqlsim.world.World;

/** Hashes the times of all messages, which shows the effect of a fault even if no client notices it. */
final class TrafficHash implements Tracer {
    World world;
    long hash;

    @Override
    public void attach(World attached, Labels labels) {
        world = attached;
    }

    @Override
    public void sent(Message<?> message, long departAt) {
        hash = 31 * hash + departAt;
    }

    @Override
    public void held(Message<?> message) {}

    @Override
    public void lost(Message<?> message) {}

    @Override
    public void delivered(Message<?> message) {}
}
