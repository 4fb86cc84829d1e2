package dsqlsim.txn;

import java.util.Arrays;

/** The versions of a database's rows, newest first. Pages come with the first write in them. */
public final class RowVersions {
    private static final int PAGE_BITS = 5;
    private static final int PAGE = 1 << PAGE_BITS;

    /** Pages are listed in directories, so that a few rows with high numbers take little memory. */
    private static final int DIRECTORY_BITS = 10;

    private static final int DIRECTORY = 1 << DIRECTORY_BITS;

    private Version[][][] directories;

    /** Versions that replaced another which may still be read, oldest first: a ring. */
    private Version[] replacing = new Version[64];

    private int head;
    private int count;

    public RowVersions() {
        this(new Version[1][][]);
    }

    private RowVersions(Version[][][] directories) {
        this.directories = directories;
    }

    /** The newest version at or before a timestamp, or null: the row's initial state. */
    public Version asOf(int index, long timestamp) {
        Version version = newest(index);
        while (version != null && version.timestamp > timestamp) {
            version = version.previous;
        }
        return version;
    }

    public Version newest(int index) {
        int directory = index >>> (PAGE_BITS + DIRECTORY_BITS);
        Version[][] pages = directory < directories.length ? directories[directory] : null;
        Version[] page = pages == null ? null : pages[(index >>> PAGE_BITS) & (DIRECTORY - 1)];
        return page == null ? null : page[index & (PAGE - 1)];
    }

    /** Puts a version on top of what it replaces; what nobody may read any more, before a timestamp, is let go. */
    public void add(int index, Version version, long collectBefore) {
        int directory = index >>> (PAGE_BITS + DIRECTORY_BITS);
        if (directory >= directories.length) {
            directories = Arrays.copyOf(directories, Math.max(directory + 1, directories.length * 2));
        }
        if (directories[directory] == null) {
            directories[directory] = new Version[DIRECTORY][];
        }
        Version[][] pages = directories[directory];
        int page = (index >>> PAGE_BITS) & (DIRECTORY - 1);
        if (pages[page] == null) {
            pages[page] = new Version[PAGE];
        }
        pages[page][index & (PAGE - 1)] = version;
        if (version.previous != null) {
            remember(version);
        }
        while (count > 0 && replacing[head].timestamp <= collectBefore) {
            replacing[head].previous = null;
            replacing[head] = null;
            head = (head + 1) & (replacing.length - 1);
            count--;
        }
    }

    private void remember(Version version) {
        if (count == replacing.length) {
            Version[] wider = new Version[count * 2];
            for (int i = 0; i < count; i++) {
                wider[i] = replacing[(head + i) & (count - 1)];
            }
            replacing = wider;
            head = 0;
        }
        replacing[(head + count++) & (replacing.length - 1)] = version;
    }

    public RowVersions copy() {
        Version[][][] copies = new Version[directories.length][][];
        for (int i = 0; i < directories.length; i++) {
            copies[i] = directories[i] == null ? null : copy(directories[i]);
        }
        return new RowVersions(copies);
    }

    private static Version[][] copy(Version[][] pages) {
        Version[][] copies = new Version[pages.length][];
        for (int i = 0; i < pages.length; i++) {
            copies[i] = pages[i] == null ? null : pages[i].clone();
        }
        return copies;
    }
}
