package muster.catalog;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.catalog.error.CatalogError;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.shape.SpellingSuggestion;

/**
 * A folder with drills. Each file {@code *.yaml} or {@code *.yml} in it is a drill with the name of the file.
 *
 * @param path the path of the folder
 * @param own the folders with the user's own drills, which need not exist. Of two drills with one name, that in the first of them counts, so
 *     that a new shipped drill never replaces one of the user's
 */
public record DrillFolder(Path path, List<Path> own) {

    private static final String SEE = "muster drills";
    private static final String SCHEMA = "drill.schema.json";

    public DrillFolder {
        own = List.copyOf(own);
    }

    /** The drills of one folder alone. */
    public DrillFolder(Path path) {
        this(path, List.of());
    }

    /**
     * The drills in a folder.
     *
     * @param drills the valid drills, ordered by name
     * @param refused the errors of the invalid ones
     */
    public record Listing(List<SourcedDrill> drills, List<UserException> refused) {
        public Listing {
            drills = List.copyOf(drills);
            refused = List.copyOf(refused);
        }
    }

    /**
     * Returns the names of all drills in alphabetical order, without reading the files.
     *
     * @throws UserException if the folder cannot be read
     */
    public List<String> names() {
        return List.copyOf(files().keySet());
    }

    /** Returns the files of each name, from the first folder that has any. */
    private Map<String, List<Path>> files() {
        Map<String, List<Path>> files = new TreeMap<>();
        Stream.concat(own.stream().filter(Files::isDirectory), Stream.of(path))
                .forEach(folder -> filesIn(folder).forEach(files::putIfAbsent));
        return files;
    }

    private static String nameOf(Path file) {
        return withoutEnding(String.valueOf(file.getFileName()));
    }

    private static Map<String, List<Path>> filesIn(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> DrillReader.nameOf(String.valueOf(file.getFileName()))
                            .isPresent())
                    .filter(Files::isRegularFile)
                    .sorted()
                    .collect(Collectors.groupingBy(DrillFolder::nameOf));
        } catch (IOException e) {
            throw new UserException(CatalogError.DRILLS_UNREADABLE.with(folder), "name another one, or a file", e);
        }
    }

    /**
     * Reads all drills.
     *
     * @throws UserException if the folder cannot be read
     */
    public Listing list() {
        List<SourcedDrill> drills = new ArrayList<>();
        List<UserException> refused = new ArrayList<>();
        for (List<Path> files : files().values()) {
            try {
                drills.add(DrillReader.read(only(files)));
            } catch (UserException e) {
                refused.add(e);
            }
        }
        return new Listing(drills, refused);
    }

    /**
     * Reads one drill.
     *
     * @param nameOrFile the name of a drill in this folder, or the path of any file; a text that ends in
     *     {@code .yaml} or {@code .yml} or contains a separator is a path
     * @throws UserException if the drill does not exist; suggests the most similar name. Also for the reasons of
     *     {@link DrillReader#read(Path)}
     */
    public SourcedDrill find(String nameOrFile) {
        if (DrillReader.nameOf(nameOrFile).isPresent() || nameOrFile.contains(File.separator)) {
            return DrillReader.read(asFile(nameOrFile));
        }
        List<String> names = names();
        if (names.contains(nameOrFile)) {
            return DrillReader.read(file(nameOrFile));
        }
        Optional<String> near = SpellingSuggestion.to(nameOrFile, names);
        throw UserException.usage(
                CatalogError.UNKNOWN_DRILL.with(nameOrFile, suggestion(near)),
                near.map(name -> Suggestion.of("muster drills show %s", name)).orElse(Suggestion.of(SEE)));
    }

    /**
     * Begins a drill as a copy of another one, and returns its file.
     *
     * @param folder where to write it; created if necessary
     * @throws UserException if the name is invalid or taken
     */
    public Path copy(SourcedDrill from, String name, Path folder) throws IOException {
        if (!DrillReader.NAME.matcher(name).matches()) {
            throw UserException.usage(
                    CatalogError.INVALID_DRILL_NAME.with(ForeignText.line(name)),
                    Suggestion.of(
                            "muster drills new my-drill --from %s", from.drill().name()));
        }
        if (names().contains(name)) {
            throw UserException.usage(
                    CatalogError.DRILL_EXISTS.with(name, file(name)), Suggestion.of("muster drills show %s", name));
        }
        // Editors find the schema by this comment, which is relative in a shipped drill.
        String text = from.text()
                .replace("$schema=" + SCHEMA, "$schema=" + path.resolve(SCHEMA).toUri());
        return Files.writeString(
                Files.createDirectories(folder).resolve(name + DrillReader.ENDING),
                text,
                StandardOpenOption.CREATE_NEW);
    }

    /** Returns whether the folder contains a drill with this name and exactly this text. The user's own drills do not count. */
    public boolean holds(String name, String text) throws IOException {
        List<Path> files = filesIn(path).get(name);
        return files != null && Files.readString(only(files)).equals(text);
    }

    private Path asFile(String file) {
        Path asGiven = pathOf(file);
        if (Files.exists(asGiven)) {
            return asGiven;
        }
        String name = nameOf(asGiven);
        throw UserException.usage(
                CatalogError.NO_FILE_IN_FOLDER.with(file, suggestion(SpellingSuggestion.to(name, names()))), SEE);
    }

    private static Path pathOf(String file) {
        try {
            return Path.of(file);
        } catch (InvalidPathException e) {
            throw UserException.usage(CatalogError.INVALID_PATH.with(e.getReason()), SEE);
        }
    }

    private static String suggestion(Optional<String> near) {
        return near.map(name -> "; did you mean %s?".formatted(name)).orElse("");
    }

    private Path file(String name) {
        return only(files().getOrDefault(name, List.of(path.resolve(name + DrillReader.ENDING))));
    }

    private static Path only(List<Path> files) {
        if (files.size() > 1) {
            throw UserException.usage(
                    CatalogError.TWO_DRILL_FILES.with(files.getFirst(), files.getLast(), nameOf(files.getFirst())),
                    "rename or delete one of them");
        }
        return files.getFirst();
    }

    private static String withoutEnding(String file) {
        return DrillReader.nameOf(file).orElse(file);
    }
}
