// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.kafka.TransactionIndexFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the transaction indexes in log directories that hide aborted transactions, and repairs them on request. It is meant for brokers
 * without the bridge; a broker with the bridge repairs its indexes at startup. The exit code is 0 if all indexes are correct, and 1 if one
 * is wrong or could not be read.
 */
final class TransactionIndexCommand {
    static final String NAME = "txnindex";
    static final String REPAIR = "--repair";

    private static final int OK = 0;
    private static final int WRONG = 1;

    private final boolean repair;
    private final PrintStream out;
    private final PrintStream err;
    private int found;
    private boolean complete = true;

    TransactionIndexCommand(boolean repair, PrintStream out, PrintStream err) {
        this.repair = repair;
        this.out = out;
        this.err = err;
    }

    int run(List<Path> logDirs) {
        for (Path dir : logDirs) {
            try {
                if (repair) {
                    scanLocked(dir);
                } else {
                    scan(dir);
                }
            } catch (IOException e) {
                failed(dir, e);
            }
        }
        out.println(found == 0 ? "no wrong transaction index" : found + " wrong" + (repair ? ", repaired" : ""));
        return complete && (repair || found == 0) ? OK : WRONG;
    }

    /** A broker holds the lock of its log directories while it runs. */
    private void scanLocked(Path dir) throws IOException {
        try (FileChannel file =
                FileChannel.open(dir.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (file.tryLock() == null) {
                throw new IOException("a broker is using it: stop the broker first");
            }
            scan(dir);
        }
    }

    private void scan(Path dir) throws IOException {
        try (Stream<Path> files =
                Files.find(dir, 2, (file, attributes) -> file.toString().endsWith(".txnindex"))) {
            for (Path file : files.sorted().toList()) {
                scanFile(file);
            }
        }
    }

    /** A file that cannot be read, or that retention deletes during the scan, does not prevent the check of the others. */
    private void scanFile(Path file) {
        try {
            int wrong = repair ? TransactionIndexFile.repair(file) : TransactionIndexFile.check(file);
            if (wrong > 0) {
                found++;
                out.println(file + ": " + wrong + " wrong entries" + (repair ? ", repaired" : ""));
            }
        } catch (IOException e) {
            failed(file, e);
        }
    }

    private void failed(Path path, IOException e) {
        complete = false;
        err.println(path + ": " + e);
    }
}
