package muster.lab;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.error.UserException;

/**
 * The size of the file system that each member has for its data.
 *
 * @param mebibytes from 384 to 65536. etcd allocates 128 MB for its WAL before the first write, and needs them
 *     twice while lost data is kept next to the new data
 */
public record DiskLimit(int mebibytes) {

    /** Enough for etcd's WAL, a database up to its quota, and a second copy of the database during defragmentation. */
    public static final DiskLimit USUAL = new DiskLimit(512);

    private static final int LEAST = 384;
    private static final int MOST = 64 * 1024;
    private static final Pattern WORD = Pattern.compile("(?<number>[1-9]\\d{0,5})(?<unit>[MG])i?B?");

    /**
     * Checks the size.
     *
     * @throws UserException if it is out of bounds
     */
    public DiskLimit {
        if (mebibytes < LEAST || mebibytes > MOST) {
            throw UserException.usage(
                    LabError.DISK_LIMIT_OUT_OF_RANGE.with(mebibytes, LEAST, MOST), "muster lab up --disk-limit 512M");
        }
    }

    /**
     * Parses a size such as {@code 512M} or {@code 1G}, in powers of 1024.
     *
     * @throws UserException if it is invalid or out of bounds
     */
    public static DiskLimit of(String word) {
        Matcher matcher = WORD.matcher(word.toUpperCase(Locale.ROOT).replace("IB", "iB"));
        if (!matcher.matches()) {
            throw UserException.usage(LabError.INVALID_SIZE.with(word), "muster lab up --disk-limit 512M");
        }
        int number = Integer.parseInt(matcher.group("number"));
        return new DiskLimit(matcher.group("unit").equals("G") ? Math.multiplyExact(number, 1024) : number);
    }

    /** Returns the size as it is typed on the command line: {@code 512M}. */
    public String id() {
        return mebibytes + "M";
    }
}
