package dsqlsim.world;

import dsqlsim.kernel.Distribution;
import dsqlsim.kernel.Event;
import dsqlsim.kernel.Event.Deferred;
import dsqlsim.kernel.Randomness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One direction between two nodes. It behaves as TCP: order is kept, a lost packet is a delay, duplicates do not reach the node;
 * while it is cut, what was sent waits, and after the connection timeout it is gone. Only a fault that asks for datagrams gives
 * raw loss, duplication and reordering. Heartbeats and the like may have a connection of their own: then a late one holds up no
 * commit.
 */
final class Link {
    private static final long MINIMUM_RETRANSMIT = 200_000_000L;
    /** As Linux has it: about a quarter of an hour. */
    private static final int TRIES = 15;

    private static final int STALLED_MAX = 20_000;
    /** So many later packets must have arrived until one before them is taken for lost. */
    private static final int LATER = 3;

    /** The {@linkplain Event#kind kind} of the end of a connection. */
    private static final int BREAKS = 49;

    private static final LinkRule[] UNIMPAIRED = {};

    final Node from;
    final Node to;
    private final World world;
    private final Distribution delay;
    private final long key;
    /** What is added to that between regions; null where nothing is. */
    private final Distribution tail;

    private final Sequence words = new Sequence();
    private final Sequence beats;

    private int version = -1;
    private boolean cut;
    private LinkRule[] impairments = UNIMPAIRED;
    /** When the latest packets left that were impaired, in turn. */
    private final long[] departures = new long[LATER];

    private int departed;
    private final List<Message<?>> stalled = new ArrayList<>();
    /** Messages that were lost with their connection, and have not been told yet. */
    private final List<Message<?>> broken = new ArrayList<>();

    private long stalledSince;
    /** Whether messages wait, or would if their connection had not broken since. */
    private boolean stalls;

    Link(World world, Node from, Node to) {
        this.world = world;
        this.from = from;
        this.to = to;
        this.delay = world.latency().oneWay(from, to);
        this.key = Randomness.key(from.randomKey, to.name);
        this.tail = from.region == to.region || world.latency().tail().isZero()
                ? null
                : world.latency().tail();
        this.beats = world.latency().heartbeatsApart() ? new Sequence() : words;
    }

    long nominalDelay() {
        return delay.median();
    }

    boolean isCut() {
        if (version != world.rulesVersion()) {
            refresh();
        }
        return cut;
    }

    boolean isImpaired() {
        return !isCut() && (impairments.length > 0 || words.lastArrival > world.now() + retransmitTimeout());
    }

    private void refresh() {
        version = world.rulesVersion();
        cut = false;
        List<LinkRule> active = new ArrayList<>();
        for (LinkRule rule : world.rules()) {
            if (rule.matches(from, to)) {
                cut |= rule.cuts();
                if (!rule.cuts() && Randomness.uniform(Randomness.key(key, rule.flowKey())) < rule.share()) {
                    active.add(rule);
                }
            }
        }
        impairments = active.toArray(UNIMPAIRED);
    }

    /** Sends a stamped message that leaves at {@code departAt}, now or later. */
    void send(Message<?> message, long departAt) {
        if (isCut()) {
            stall(message);
            return;
        }
        long draw = Randomness.key(key, message.identity());
        long arrival = departAt + travel(draw);
        if (impairments.length > 0) {
            arrival = impaired(message, draw, departAt, arrival);
            if (arrival < 0) {
                lost(message);
                if (from.outside()
                        || to.outside()) { // Nobody sends it again: both ends give the connection up in the end.
                    world.simulation().after(world.connectionTimeout(), new Deferred(BREAKS, message::brokeOff));
                }
                return;
            }
        } else {
            arrival = inOrder(message, departAt, arrival);
        }
        message.schedule(world, arrival);
    }

    /** Sends a stamped message now, with those that left at this instant if it may travel with them; returns the bundle to join next. */
    Bundle join(Bundle others, Message<?> message, int path) {
        if (isCut() || impairments.length > 0) {
            send(message, world.now());
            return others;
        }
        boolean together = others != null && others.takes(path);
        long arrival = together ? others.arrival : world.now() + travel(Randomness.key(key, message.identity()));
        long inOrder = inOrder(message, world.now(), arrival);
        if (inOrder > arrival) {
            world.simulation().at(inOrder, message);
            return others;
        }
        if (together) {
            others.add(message);
            return others;
        }
        Bundle own = world.spareBundles.take().open(path, arrival);
        own.add(message);
        world.simulation().at(arrival, own);
        return own;
    }

    /** The same for messages that go anywhere: they may share an event if no draw decides when they arrive, and that is the same. */
    Bundle joinIfSteady(Bundle others, Message<?> message) {
        boolean steady = delay.isConstant() && tail == null;
        if (!steady) {
            send(message, world.now());
            return others;
        }
        boolean same = others != null && others.arrival == world.now() + delay.median();
        return join(same ? others : null, message, -1);
    }

    /** How long a message travels when nothing is wrong. */
    private long travel(long draw) {
        long nanos = delay.sample(draw);
        return tail != null ? nanos + tail.sample(Randomness.mix(draw + 1)) : nanos;
    }

    private long inOrder(Message<?> message, long departAt, long arrival) {
        return (message.ephemeral() ? beats : words).arrival(world.now(), departAt, arrival);
    }

    /** The arrival under the active impairments, or -1 when a datagram is lost. */
    private long impaired(Message<?> message, long draw, long departAt, long arrival) {
        long at = arrival;
        boolean datagrams = false;
        for (int i = 0; i < impairments.length; i++) {
            LinkRule rule = impairments[i];
            long own = Randomness.key(draw, rule.flowKey());
            datagrams |= rule.datagrams();
            at += rule.addedDelay(own);
            if (rule.datagrams()) {
                long packet = Randomness.key(own, departAt); // The same, sent again, has another chance.
                if (Randomness.uniform(packet) < rule.loss()) {
                    return -1;
                }
                boolean session = from.outside() || to.outside(); // No driver or server takes a statement twice.
                if (!session && Randomness.uniform(Randomness.mix(packet + 1)) < rule.duplicate()) {
                    world.simulation()
                            .at(at + rule.addedDelay(Randomness.mix(packet + 2)), new Message.Duplicate(message));
                }
            } else {
                at += retransmissions(rule, own, departAt, at - departAt);
            }
        }
        departures[departed++ % LATER] = departAt;
        return datagrams ? at : late(inOrder(message, departAt, at));
    }

    /** Something was held up: whoever comes after it in order is, too, when nothing is wrong any more. */
    private long late(long arrival) {
        world.delayedUntil(arrival);
        return arrival;
    }

    /**
     * The delay that lost packets cost a TCP stream. The receiver's answers to later ones tell of the first loss, as soon as they
     * came before, or a time-out does; of each further loss in a row a time-out, doubled each time. What is sent once it is healed
     * gets through.
     */
    private long retransmissions(LinkRule rule, long own, long departAt, long travel) {
        long cost = 0;
        long timeout = retransmitTimeout();
        long told = Math.max(0, departAt - departures[departed % LATER]) + 2 * travel; // Others may leave later.
        long wait = departed < LATER ? timeout : Math.min(timeout, told);
        for (int i = 0; i < TRIES && departAt + cost < rule.endsAt(); i++) {
            if (Randomness.uniform(Randomness.mix(own + 16 + i)) >= rule.loss()) {
                break;
            }
            cost += wait;
            timeout = wait < timeout ? timeout : 2 * timeout;
            wait = timeout;
        }
        return cost;
    }

    private long retransmitTimeout() {
        return Math.max(MINIMUM_RETRANSMIT, 4 * delay.median());
    }

    /** Keeps a message that can't get through now; heartbeats and the like are not worth keeping. */
    void stall(Message<?> message) {
        if (message.ephemeral()) {
            lost(message);
            return;
        }
        if (!stalls) {
            stalls = true;
            stalledSince = world.now();
            world.noteStalled(this);
            world.simulation().after(world.latency().connectionTimeout(), breaking(stalledSince));
        }
        if (world.now() - stalledSince < world.latency().connectionTimeout() && stalled.size() < STALLED_MAX) {
            stalled.add(message);
            held(message);
        } else {
            lost(message);
            broken.add(message);
            world.simulation().after(0, breaking(stalledSince));
        }
    }

    private Event breaking(long since) {
        return new Deferred(BREAKS, () -> breakOff(since));
    }

    /** The connection has broken, if what waited since a time still does: all of it is lost, and told so. */
    private void breakOff(long since) {
        if (stalls
                && stalledSince == since
                && world.now() - since >= world.latency().connectionTimeout()) {
            stalled.forEach(this::lost);
            broken.addAll(stalled);
            stalled.clear();
        }
        List<Message<?>> due = List.copyOf(broken);
        broken.clear();
        due.forEach(Message::brokeOff);
    }

    /** After rules changed: when the link is whole again, what waited arrives with the next retransmission, or is gone. */
    boolean resume() {
        if (isCut()) {
            return false;
        }
        stalls = false;
        long waited = world.now() - stalledSince;
        if (!stalled.isEmpty()) {
            long next = retransmitTimeout();
            long step = next;
            while (next < waited) {
                step *= 2;
                next += step;
            }
            for (Message<?> message : stalled) {
                if (!message.pending()) { // A duplicated datagram waited twice, and comes once.
                    long departAt =
                            Math.max(world.now(), message.departAt()); // It may wait for its sender's disk still.
                    long arrival = Math.max(stalledSince + next, departAt) + delay.median();
                    world.simulation().at(late(inOrder(message, departAt, arrival)), message);
                }
            }
        }
        stalled.clear();
        return true;
    }

    // ---- who listens

    void held(Message<?> message) {
        if (world.traffic() != null) {
            world.traffic().held(message);
        }
    }

    void lost(Message<?> message) {
        if (world.traffic() != null) {
            world.traffic().lost(message);
        }
    }

    void delivered(Message<?> message) {
        if (world.traffic() != null) {
            world.traffic().delivered(message);
        }
    }

    /**
     * Messages that do not overtake each other. Order is that of leaving: what leaves sooner overtakes what was announced to leave
     * later.
     */
    static final class Sequence {
        private static final long NEVER = Long.MAX_VALUE;

        private long lastArrival;
        /** The message that leaves next of those that leave later, and when it arrives; mostly there is no other. */
        private long nextLeaves = NEVER;

        private long nextArrives;
        /** The others; null until there is one. */
        private Departures later;

        private int laterCount;

        /** When a message arrives that leaves now or later and would arrive at {@code arrival} if it were alone. */
        long arrival(long now, long departAt, long arrival) {
            while (nextLeaves <= now) {
                leave();
            }
            long alone = Math.max(lastArrival, arrival);
            if (departAt <= now) {
                lastArrival = alone;
                return alone;
            }
            if (nextLeaves != NEVER) {
                return announce(departAt, alone);
            }
            nextLeaves = departAt;
            nextArrives = alone;
            return alone;
        }

        private void leave() {
            lastArrival = Math.max(lastArrival, nextArrives);
            nextLeaves = NEVER;
            if (laterCount > 0) {
                takeNext();
            }
        }

        private void takeNext() {
            nextLeaves = later.firstLeaves();
            nextArrives = later.removeFirst();
            laterCount--;
        }

        private long announce(long departAt, long arrival) {
            if (later == null) {
                later = new Departures();
            }
            laterCount++;
            if (departAt >= nextLeaves) {
                return later.add(departAt, Math.max(arrival, nextArrives));
            }
            later.addFirst(nextLeaves, nextArrives);
            laterCount++;
            long at = later.add(departAt, arrival);
            takeNext();
            return at;
        }
    }

    /** Messages of a link that have been handed over and will leave later, in the order of leaving, which is that of their arrival too. */
    static final class Departures {
        private long[] departAt = new long[4];
        /** No message arrives before one that leaves sooner. */
        private long[] arrival = new long[4];

        private int head;
        private int size;

        /** Takes a message in that leaves at a time and would arrive at another; returns when it does. */
        long add(long departs, long arrives) {
            if (size == departAt.length) {
                grow();
            }
            int place = size++;
            while (place > 0 && departAt[index(place - 1)] > departs) {
                departAt[index(place)] = departAt[index(place - 1)];
                arrival[index(place)] = Math.max(arrives, arrival[index(place - 1)]);
                place--;
            }
            long at = place == 0 ? arrives : Math.max(arrives, arrival[index(place - 1)]);
            departAt[index(place)] = departs;
            arrival[index(place)] = at;
            return at;
        }

        void addFirst(long departs, long arrives) {
            if (size == departAt.length) {
                grow();
            }
            head = index(-1);
            size++;
            departAt[head] = departs;
            arrival[head] = arrives;
        }

        long firstLeaves() {
            return departAt[head];
        }

        /** Lets go of the one that leaves first; returns when it arrives. */
        long removeFirst() {
            long arrives = arrival[head];
            head = index(1);
            size--;
            return arrives;
        }

        private int index(int place) {
            return (head + place) & (departAt.length - 1);
        }

        private void grow() {
            long[] moreDepartures = new long[departAt.length * 2];
            long[] moreArrivals = new long[departAt.length * 2];
            for (int i = 0; i < size; i++) {
                moreDepartures[i] = departAt[index(i)];
                moreArrivals[i] = arrival[index(i)];
            }
            departAt = moreDepartures;
            arrival = moreArrivals;
            head = 0;
        }
    }

    /**
     * Messages that left one place for another at one instant and travel together, as coalesced heartbeats do: one event carries them
     * all. Each keeps its own sender, link and receiver, and meets on arrival what it would have met alone.
     */
    static final class Bundle extends Event {
        private final World world;
        /** When these messages left; a bundle takes more only at that instant. */
        private long leftAt;

        private long arrival;
        /** The way that it takes, or -1 for any. */
        private int path;

        private Message<?>[] messages = new Message<?>[4];
        private int count;
        private boolean arrived;

        Bundle(World world) {
            this.world = world;
        }

        Bundle open(int way, long arrives) {
            path = way;
            leftAt = world.now();
            arrival = arrives;
            count = 0;
            arrived = false;
            return this;
        }

        void add(Message<?> message) {
            if (count == messages.length) {
                messages = Arrays.copyOf(messages, 2 * count);
            }
            messages[count++] = message;
        }

        /** True if a message that leaves now can still come along. */
        boolean takes(int way) {
            return path == way && leftAt == world.now() && !arrived;
        }

        /** Without any delay answers may come along, too. */
        @Override
        protected void fire() {
            for (int i = 0; i < count; i++) {
                messages[i].fire();
            }
            arrived = true;
            world.spareBundles.giveBack(this);
        }

        @Override
        protected boolean routine() {
            for (int i = 0; i < count; i++) {
                if (!messages[i].ephemeral()) {
                    return false;
                }
            }
            return true;
        }

        @Override
        protected int kind() {
            return messages[0].kindNumber();
        }

        @Override
        protected int node() {
            return messages[0].node();
        }
    }
}
