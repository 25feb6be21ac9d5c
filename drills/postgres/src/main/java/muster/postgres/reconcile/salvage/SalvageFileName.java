package muster.postgres.reconcile.salvage;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/** File names for databases and tables, whose own names can contain any character. */
final class SalvageFileName {

    /** The maximum length in characters. */
    private static final int LONGEST_NAME = 150;

    private SalvageFileName() {}

    /**
     * Builds a file's name from the names of databases, schemas and tables. The escaping keeps files inside their folder and names unique.
     */
    static String of(String... names) {
        boolean dots = names.length == 1;
        String whole = Arrays.stream(names).map(name -> escaped(name, dots)).collect(Collectors.joining("."));
        return whole.length() > LONGEST_NAME
                ? whole.substring(0, LONGEST_NAME) + "%" + Integer.toHexString(whole.hashCode())
                : whole;
    }

    private static String escaped(String name, boolean dots) {
        StringBuilder plain = new StringBuilder();
        for (byte each : name.getBytes(StandardCharsets.UTF_8)) {
            char letter = (char) Byte.toUnsignedInt(each);
            boolean good = (letter >= 'a' && letter <= 'z')
                    || (letter >= 'A' && letter <= 'Z')
                    || (letter >= '0' && letter <= '9')
                    || letter == '_'
                    || letter == '-'
                    || (letter == '.' && dots && !plain.isEmpty());
            plain.append(good ? String.valueOf(letter) : "%%%02X".formatted((int) letter));
        }
        return plain.toString();
    }
}
