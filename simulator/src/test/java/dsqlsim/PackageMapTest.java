package dsqlsim;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.domain.JavaParameterizedType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dsqlsim.world.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lists in the package documentation are complete. {@link ReadingOrderTest} checks that every listed name exists. */
class PackageMapTest {
    private static final String COMPONENTS = "dsqlsim.architecture.dsql.internal";

    @Test
    @Tag("slow")
    void eachComponentListsTheMessagesThatItSendsAndReceives() throws IOException {
        JavaClasses code = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages(COMPONENTS);
        List<JavaClass> messages =
                code.stream().filter(each -> each.isAssignableTo(Message.class)).toList();
        assertThat(messages).hasSizeGreaterThan(40);
        Set<String> missing = new TreeSet<>();
        for (JavaClass message : messages) {
            for (String component : sendersAndReceiver(message)) {
                if (!lists(Path.of("src/main/java", component.replace('.', '/')), message.getSimpleName())) {
                    missing.add(component + " omits " + message.getSimpleName());
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    /** Returns the packages that create a message, and the package of its receiver, which is the type argument of its superclass. */
    private static Set<String> sendersAndReceiver(JavaClass message) {
        Set<String> packages = new TreeSet<>();
        for (JavaConstructorCall call : message.getConstructorCallsToSelf()) {
            packages.add(call.getOriginOwner().getPackageName());
        }
        if (message.getSuperclass().orElseThrow() instanceof JavaParameterizedType parent) {
            JavaClass receiver = parent.getActualTypeArguments().get(0).toErasure();
            // The type DsqlNode does not say which components receive the message.
            if (!receiver.getSimpleName().equals("DsqlNode")) {
                packages.add(receiver.getPackageName());
            }
        }
        packages.removeIf(each -> !each.startsWith(COMPONENTS));
        return packages;
    }

    @Test
    void thePackageReportListsAllItsFiles() throws IOException {
        Path folder = Path.of("../reports/src/main/java/dsqlsim/report");
        Set<String> missing = new TreeSet<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String type = file.getFileName().toString().replace(".java", "");
                if (!lists(folder, type)) {
                    missing.add(type);
                }
            }
        }
        assertThat(missing).containsExactly("package-info");
    }

    private static boolean lists(Path folder, String type) throws IOException {
        return Files.readString(folder.resolve("package-info.java")).contains("{@code " + type + "}");
    }
}
