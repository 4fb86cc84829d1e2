package dsqlsim.cli;

import dsqlsim.json.JsonObject;
import dsqlsim.lab.RunListener;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Streams the progress and the answer of one request to the browser. A server notices a closed connection only when it writes, so the last
 * progress is repeated at short intervals even if the simulation reports none.
 */
final class LabProgress implements RunListener {
    private static final long HEARTBEAT_MILLIS = 100;

    private final OutputStream out;
    private double share;

    LabProgress(OutputStream out) {
        this.out = out;
    }

    @Override
    public synchronized void accept(double done) {
        share = done;
        heartbeat();
    }

    @Override
    public void event(String json) {
        write("{\"event\":" + json + "}");
    }

    /** Writes the answer when it is ready. If the browser disconnects first, the work is interrupted. */
    void await(Future<String> answer, boolean simulates) {
        try {
            while (true) {
                try {
                    write(answer.get(HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS));
                    return;
                } catch (TimeoutException e) {
                    if (simulates) {
                        heartbeat();
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The server is shutting down.
        } catch (ExecutionException e) {
            throw new UncheckedIOException(new IOException(e.getCause()));
        } finally {
            answer.cancel(true);
        }
    }

    private synchronized void heartbeat() {
        write(new JsonObject().with("progress", share).toString());
    }

    private synchronized void write(String line) {
        try {
            out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
