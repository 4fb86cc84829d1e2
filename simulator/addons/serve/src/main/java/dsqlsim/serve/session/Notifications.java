package dsqlsim.serve.session;

import dsqlsim.serve.protocol.PgMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A session's LISTEN channels. Notifications reach it without delay when their commit is answered, but never inside a transaction. */
final class Notifications {
    /** A session that stays in a transaction loses the oldest notifications beyond this number. */
    private static final int PENDING_MAX = 10_000;

    /** A LISTEN, UNLISTEN or NOTIFY that waits for its transaction's commit. */
    record ChannelCommand(String verb, String channel, String payload) {}

    private final ServedCluster cluster;
    private final int processId;
    private final ReplyBuffer replies;
    private final Set<String> channels = new LinkedHashSet<>();
    private final Deque<PgMessage> pending = new ArrayDeque<>();

    /** True from a ReadyForQuery outside a transaction until the client's next message. */
    boolean idle;

    Notifications(ServedCluster cluster, int processId, ReplyBuffer replies) {
        this.cluster = cluster;
        this.processId = processId;
        this.replies = replies;
    }

    /** Carries out the commands of a transaction that has committed. */
    void committed(List<ChannelCommand> commands) {
        Set<ChannelCommand> notifications = new LinkedHashSet<>();
        for (ChannelCommand command : commands) {
            switch (command.verb) {
                case "listen" -> channels.add(command.channel);
                case "unlisten" ->
                    channels.removeIf(each -> command.channel.equals("*") || command.channel.equals(each));
                default -> notifications.add(command);
            }
        }
        for (ChannelCommand each : notifications) {
            PgMessage message = PgMessage.of('A', processId, each.channel, each.payload);
            cluster.sessions().forEach(other -> other.notifications.receive(each.channel, message));
        }
    }

    private void receive(String channel, PgMessage message) {
        if (!channels.contains(channel)) {
            return;
        }
        if (pending.size() == PENDING_MAX) {
            pending.remove();
        }
        pending.add(message);
        if (idle) {
            release();
            replies.flush();
        }
    }

    /** Adds the pending notifications to the replies. */
    void release() {
        pending.forEach(replies::add);
        pending.clear();
    }
}
