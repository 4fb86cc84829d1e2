package dsqlsim.kernel;

import java.util.Arrays;
import java.util.function.Supplier;

/** Objects of one kind that are used again, so that they cost the collector nothing. One that is never given back is no harm. */
public final class Recycler<T> {
private final Supplier<T> maker;
private Object[] spare = new Object[8];
private int count;

public Recycler(Supplier<T> maker) { this.maker = maker; }

/** One that was given back, as it was then, or a new one. */
@SuppressWarnings("unchecked") // Only giveBack adds any, and it takes T.
public T take() { return count == 0 ? maker.get() : (T) spare[--count]; }

/** Takes one that nobody refers to any more. */
public void giveBack(T used) { if (count == spare.length) { spare = Arrays.copyOf(spare, 2 * count); } spare[count++] = used; }
}
