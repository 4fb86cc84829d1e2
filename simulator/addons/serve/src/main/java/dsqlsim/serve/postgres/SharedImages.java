package dsqlsim.serve.postgres;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;

/** Counts the users of the database images of a template, and removes an image after its last use. It is thread-safe. */
final class SharedImages<T> {
    interface ImageRemover<T> {
        void remove(T image) throws IOException;
    }

    private final Multiset<T> uses = LinkedHashMultiset.create();
    private final ImageRemover<T> remover;
    /** The image from which new copies start. That counts as one use. */
    private T initial;

    SharedImages(T initial, ImageRemover<T> remover) {
        this.initial = initial;
        this.remover = remover;
        uses.add(initial);
    }

    synchronized T acquire(T image) {
        uses.add(image);
        return image;
    }

    synchronized T acquireInitial() {
        return acquire(initial);
    }

    synchronized void release(T image) throws IOException {
        if (uses.remove(image, 1) <= 1) {
            remover.remove(image);
        }
    }

    synchronized void makeInitial(T image) throws IOException {
        T replaced = initial;
        initial = acquire(image);
        release(replaced);
    }
}
