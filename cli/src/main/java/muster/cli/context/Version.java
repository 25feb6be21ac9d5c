package muster.cli.context;

import java.util.Objects;
import picocli.CommandLine.IVersionProvider;

/** Muster's version. */
public final class Version implements IVersionProvider {

    /** Returns the version that the build wrote into the jar. */
    static String current() {
        return Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "unreleased");
    }

    @Override
    public String[] getVersion() {
        return new String[] {"muster " + current() + " (Java " + Runtime.version() + ")"};
    }
}
