package muster.backups;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupFolderTest {
    /** The files are empty, and each was changed later than the one before. */
    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
        shop-2020-12-20.sql.gz shop-2020-12-19.sql.gz backup.log shop-2020-12-20.sql.gz.sha256 ¦ 0
        shop_20201220_1500.dump shop_20201220_0300.dump globals_20201220_1501.sql ¦ 0
        daily/shop-20201220.sql.gz weekly/shop-20201213.sql.gz daily/shop-20201221.sql.gz.part ¦ 0
        2020/12/20/shop.dump 2020/11/30/shop.dump ¦ 0
        etcd-snapshot-n1-1766790000.zip etcd-snapshot-n2-1766780000 token ¦ 0
        dump_30-11-2020_11_12_00.sql dump_01-12-2020_03_01_00.sql ¦ 1
        shop.Tuesday.sql.gz shop.Monday.sql.gz photo.jpg ¦ 1
        """)
    void newest_isByName_orElseByDate(String names, int newest, @TempDir Path folder) throws IOException {
        List<Path> files = Stream.of(names.split(" ", -1)).map(folder::resolve).toList();
        for (Path file : files) {
            Files.createDirectories(file.getParent());
            Files.setLastModifiedTime(
                    Files.createFile(file), FileTime.from(Instant.now().plusSeconds(files.indexOf(file))));
        }
        BackupRequest request = new BackupRequest(
                new BackupSource.OnDisk(folder), null, null, null, null, null, List.of(), folder, false, Map.of());
        assertThat(new BackupFolder(folder).newest(request, new RestoreResults(request)))
                .isEqualTo(files.get(newest));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-20 14:00+01",
                "2026-12-20T13:00:00Z",
                "2026-12-20 13:00:00.000 UTC",
                "2026-12-20 18:30+05:30",
                "2026-12-20 14:00 Europe/Berlin"
            })
    void time_isReadAsPeopleTypeIt(String text) {
        assertThat(BackupDates.parse(text)).contains(Instant.parse("2026-12-20T13:00:00Z"));
        assertThat(BackupDates.parse(text.replace("-12-", "-13-"))).isEmpty();
    }
}
