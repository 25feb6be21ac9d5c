package muster.cli;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

/** The classes of all modules, without tests. They are imported once, because each copy takes much time and heap. */
final class ProductClasses {

    static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            // The tests of other modules are in a jar, because our tests use their fakes.
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("muster");

    private ProductClasses() {}
}
