package dsqlsim.collect;

import java.util.Arrays;

/**
 * Some numbers for each row, 0 until they are set. Neighbouring rows share a page. One of which few are used lists those alone, in order; one
 * of which many are is an array, as is a whole table that fills up: so it is small for a hundred million rows of which few are touched, and fast for a million that all are.
 *
 * <p>The first number of a row is below 2^54, as nanoseconds of half a year are: it shares its cell with the row's place in the page.
 */
public final class RowTable {
    /** The answer of {@link #find} for a row of which nothing has been set. */
    public static final int NOWHERE = -1;

    private static final int PAGE_BITS = 9;
    private static final int PAGE = 1 << PAGE_BITS;
    /** So many rows of a page are listed at most. */
    private static final int LISTED = PAGE / 8;

    /** All rows become one array when one in so many is used, unless they are more than so many. */
    private static final int DENSE_FROM = 64;

    private static final int DENSE_MAX = 1 << 22;

    private static final int GROUP_BITS = 5;
    private static final int KEY = 63 - PAGE_BITS;
    private static final long NUMBER = (1L << KEY) - 1;
    /** Stands after the last row that is listed. */
    private static final long UNUSED = Long.MAX_VALUE;

    private final int width;
    /** All rows below {@link #denseRows}, one after the other. */
    private long[] dense = {};

    private int denseRows;
    /** The others, by page; how many pages there are up to the last one, and how many rows were listed in them. */
    private long[][] pages = new long[16][];

    private int pageCount;
    private int listed;
    /** That of the row that was found or reached last. */
    private long[] page;

    /** A table with so many numbers for each row. */
    public RowTable(int width) {
        this.width = width;
    }

    /** Another table with the same numbers. */
    public RowTable copy() {
        RowTable copy = new RowTable(width);
        copy.dense = dense.clone();
        copy.denseRows = denseRows;
        copy.pageCount = pageCount;
        copy.listed = listed;
        copy.pages = pages.clone();
        for (int i = 0; i < pages.length; i++) {
            copy.pages[i] = pages[i] == null ? null : pages[i].clone();
        }
        return copy;
    }

    /** The first number of a row. */
    public long get(int row) {
        return row < denseRows ? dense[width * row] : getInPage(row);
    }

    private long getInPage(int row) {
        int number = row >>> PAGE_BITS;
        long[] in = number < pages.length ? pages[number] : null;
        int place = in == null ? NOWHERE : search(in, row & PAGE - 1);
        return place < 0 ? 0 : in[place] & NUMBER;
    }

    /** Where the numbers of a row stand until another is looked for, or {@link #NOWHERE}. */
    public int find(int row) {
        return row < denseRows ? inDense(row) : findInPage(row);
    }

    private int inDense(int row) {
        page = dense;
        return width * row;
    }

    private int findInPage(int row) {
        int number = row >>> PAGE_BITS;
        page = number < pages.length ? pages[number] : null;
        return page == null ? NOWHERE : Math.max(NOWHERE, search(page, row & PAGE - 1));
    }

    /** The same; a row of which nothing has been set gets its place now. */
    public int reach(int row) {
        return row < denseRows ? inDense(row) : reachInPage(row);
    }

    private int reachInPage(int row) {
        int number = row >>> PAGE_BITS;
        pageCount = Math.max(pageCount, number + 1);
        if (pageCount <= DENSE_MAX / PAGE && listed >= pageCount * (PAGE / DENSE_FROM)) {
            joinPages();
            return inDense(row);
        }
        if (number >= pages.length) {
            pages = Arrays.copyOf(pages, Math.max(number + 1, 2 * pages.length));
        }
        if (pages[number] == null) {
            pages[number] = unused(2);
        }
        page = pages[number];
        int place = search(page, row & PAGE - 1);
        return place >= 0 ? place : insert(number, -1 - place, row & PAGE - 1);
    }

    private void joinPages() {
        denseRows = pageCount * PAGE;
        dense = Arrays.copyOf(dense, width * denseRows);
        for (int number = 0; number < pages.length; number++) {
            long[] in = pages[number];
            for (int i = 0; in != null && i < in.length && in[i] != UNUSED; i += width) {
                int place = width * (number << PAGE_BITS | (int) (in[i] >>> KEY));
                System.arraycopy(in, i, dense, place, width);
                dense[place] &= NUMBER;
            }
        }
        Arrays.fill(pages, null);
        listed = 0;
    }

    /** The first number at a place that was found. */
    public long at(int place) {
        return page[place] & NUMBER;
    }

    /** Another number there, counted from 1. */
    public long at(int place, int which) {
        return page[place + which];
    }

    /** Sets the first number at a place that was found. */
    public void set(int place, long value) {
        page[place] = page[place] & ~NUMBER | value;
    }

    /** Sets another number there, counted from 1. */
    public void set(int place, int which, long value) {
        page[place + which] = value;
    }

    /** Sets all numbers of a row to 0; where few rows are used, it takes no memory then. */
    @SuppressWarnings("ReferenceEquality")
    public void remove(int row) {
        int place = find(row);
        if (place == NOWHERE) {
            return;
        }
        if (page == dense || page.length == width * PAGE) {
            set(place, 0);
            Arrays.fill(page, place + 1, place + width, 0);
            return;
        }
        System.arraycopy(page, place + width, page, place, page.length - width - place);
        Arrays.fill(page, page.length - width, page.length, UNUSED);
        listed--;
        if (page[0] == UNUSED) {
            pages[row >>> PAGE_BITS] = null;
        }
    }

    /** The first row from one on whose first number is not 0, or -1. */
    public int next(int from) {
        for (int row = from; row < denseRows; row++) {
            if (dense[width * row] != 0) {
                return row;
            }
        }
        return nextInPage(Math.max(from, denseRows));
    }

    private int nextInPage(int from) {
        for (int number = from >>> PAGE_BITS; number < pages.length; number++) {
            long[] in = pages[number];
            if (in != null) {
                int least = number == from >>> PAGE_BITS ? from & PAGE - 1 : 0;
                int place = search(in, least);
                for (int i = place < 0 ? -1 - place : place; i < in.length && in[i] != UNUSED; i += width) {
                    if ((in[i] & NUMBER) != 0) {
                        return number << PAGE_BITS | (int) (in[i] >>> KEY);
                    }
                }
            }
        }
        return -1;
    }

    /**
     * Lets go of what is out of date: rows of which a number, counted from 0, is below a limit, and so is that of each of the 31 others that
     * share all but the last five bits with it.
     */
    public void forget(int which, long below) {
        for (int from = 0; from < dense.length; from += width << GROUP_BITS) {
            forgetDense(from, from + (width << GROUP_BITS), which, below);
        }
        long[] kept = new long[width * PAGE];
        for (int number = 0; number < pages.length; number++) {
            if (pages[number] != null) {
                pages[number] = without(pages[number], which, below, kept);
            }
        }
    }

    private void forgetDense(int from, int to, int which, long below) {
        for (int i = from; i < to; i += width) {
            if (dense[i] != 0 && dense[i + which] >= below) {
                return;
            }
        }
        Arrays.fill(dense, from, to, 0);
    }

    private long[] without(long[] old, int which, long below, long[] kept) {
        int end = 0;
        boolean same = true;
        for (int from = 0; from < old.length && old[from] != UNUSED; ) {
            int before = end;
            boolean keeps = false;
            int i = from;
            for (; i < old.length && old[i] != UNUSED && isNeighbour(old[i], old[from]); i += width) {
                if ((old[i] & NUMBER) != 0) {
                    System.arraycopy(old, i, kept, end, width);
                    end += width;
                    keeps |= (which == 0 ? old[i] & NUMBER : old[i + which]) >= below;
                }
            }
            same &= keeps || end == before;
            end = keeps ? end : before;
            from = i;
        }
        if (same) {
            return old;
        }
        if (end > width * LISTED) {
            return spread(kept, end);
        }
        return end == 0 ? null : Arrays.copyOf(kept, end);
    }

    private static boolean isNeighbour(long one, long other) {
        return one >>> KEY + GROUP_BITS == other >>> KEY + GROUP_BITS;
    }

    /** Where a row of a page stands; if nowhere, one less than the negative of where it belongs. */
    private int search(long[] in, int key) {
        if (in.length == width * PAGE) {
            return width * key;
        }
        long sought = (long) key << KEY;
        int low = 0;
        int high = width == 1 ? in.length : in.length / width;
        while (low < high) {
            int middle = low + high >>> 1;
            if (in[width * middle] < sought) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        int place = width * low;
        return place < in.length && in[place] >>> KEY == key && in[place] != UNUSED ? place : -1 - place;
    }

    private int insert(int number, int place, int key) {
        listed++;
        int length = page.length;
        if (page[length - width] != UNUSED) {
            if (length >= width * LISTED) {
                page = pages[number] = spread(page, length);
                return width * key;
            }
            long[] wider = unused(Math.min(LISTED, length / width + 2 + length / width / 4));
            System.arraycopy(page, 0, wider, 0, length);
            page = pages[number] = wider;
            length = wider.length;
        }
        System.arraycopy(page, place, page, place + width, length - width - place);
        Arrays.fill(page, place, place + width, 0);
        page[place] = (long) key << KEY;
        return place;
    }

    /** An array of all rows of a page, from a list of some. */
    private long[] spread(long[] list, int length) {
        long[] all = new long[width * PAGE];
        for (int key = 0; key < PAGE; key++) {
            all[width * key] = (long) key << KEY;
        }
        for (int i = 0; i < length; i += width) {
            System.arraycopy(list, i, all, width * (int) (list[i] >>> KEY), width);
        }
        return all;
    }

    private long[] unused(int rows) {
        long[] list = new long[width * rows];
        Arrays.fill(list, UNUSED);
        return list;
    }
}
