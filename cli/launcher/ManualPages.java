import java.io.File;
import java.io.IOException;
import muster.cli.Commands;
import picocli.codegen.docgen.manpage.ManPageGenerator;

/** Writes the source of a manual page for each command, in AsciiDoc: {@code java ManualPages.java FOLDER}. */
final class ManualPages {

    private ManualPages() {}

    public static void main(String[] arguments) throws IOException {
        System.exit(ManPageGenerator.generateManPage(
                new File(arguments[0]), null, new boolean[0], true, Commands.all().getCommandSpec()));
    }
}
