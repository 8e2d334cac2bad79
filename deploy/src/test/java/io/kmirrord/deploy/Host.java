// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A second Debian that runs on this one, with processes, users, packages and a systemd of its own; network and clock are shared. Its writes
 * go to its folder. Not thread-safe.
 */
final class Host implements AutoCloseable {
    private static final String SCRIPT =
            Path.of("src", "test", "sh", "boot-host").toAbsolutePath().toString();
    private static final Duration BOOT = Duration.ofMinutes(2);
    private static final String NAME_OF_THE_MIRROR = "Type the mirror's name to continue: ";
    /** The endings of prompts, with the operator's replies. */
    private static final Map<String, String> ANSWERS =
            Map.of(NAME_OF_THE_MIRROR, "", "[Y/n] ", "y", "[default=N] ? ", "");
    /** Matches the start of the warning that a command prints before it prompts for the mirror's name. */
    private static final Pattern ONE_WAY =
            Pattern.compile("(?m)^(?:stop|failover|failback|switchover|promote|delete|end-drill)(?: --drill)? (\\S+) ");

    private final Path folder;
    private final SupervisedProcess system;
    private final long init;

    private Host(Path folder, SupervisedProcess system, long init) {
        this.folder = folder;
        this.system = system;
        this.init = init;
    }

    /** Skips the test where no such host can be started. */
    static void assumePossible(Path folder) throws IOException, InterruptedException {
        for (String program : List.of("apt", "nsenter", "script", "systemctl", "unshare")) {
            Tool.assumeThere(program);
        }
        assumeTrue("root".equals(System.getProperty("user.name")), "only root may start a second system");
        Tool check = Tool.run(SCRIPT, folder.toString(), "check");
        assumeTrue(check.exitCode() == 0, "no second system can be started here: " + check.output());
    }

    /** Starts a host and waits until systemd has finished booting. */
    static Host boot(Path folder) throws IOException {
        Files.createDirectories(folder);
        SupervisedProcess system = SupervisedProcess.start(new ProcessSpec(
                "host", List.of(SCRIPT, folder.toString()), Map.of(), folder, folder.resolve("boot.log")));
        boolean booted = Poll.until(BOOT, () -> !system.isAlive() || isUp(folder, system));
        if (!booted || !system.isAlive()) {
            system.kill();
            throw new AssertionError("No system: " + Files.readString(folder.resolve("boot.log")));
        }
        return new Host(folder, system, init(system));
    }

    private static boolean isUp(Path folder, SupervisedProcess system) {
        try {
            return init(system) != 0
                    && new Host(folder, system, init(system))
                            .run("systemctl is-system-running")
                            .output()
                            .matches("(running|degraded)\n");
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Returns the pid of the host's systemd on this machine, or 0 if it has not started yet. */
    private static long init(SupervisedProcess system) {
        return ProcessHandle.of(system.pid()).stream()
                .flatMap(ProcessHandle::children)
                .mapToLong(ProcessHandle::pid)
                .findFirst()
                .orElse(0);
    }

    /** Returns the path on this machine of a file of the host. */
    Path path(String absolute) {
        return Path.of("/proc", Long.toString(init), "root", absolute);
    }

    /** Runs shell commands without a terminal. */
    Tool run(String commands) throws IOException, InterruptedException {
        return Tool.run(Map.of(), inside("bash", "-euc", commands));
    }

    /** Runs shell commands that must succeed, and returns what they print. */
    String ok(String commands) throws IOException, InterruptedException {
        Tool ran = run(commands);
        assertThat(ran.exitCode()).as("%s%n%s", commands, ran.output()).isZero();
        return ran.output();
    }

    /** Types commands at a terminal, replies to prompts, and returns the screen output. */
    Tool type(String commands) throws IOException, InterruptedException {
        Process terminal = new ProcessBuilder(inside(
                        "timeout",
                        "--foreground",
                        "10m",
                        "script",
                        "--quiet",
                        "--return",
                        "--flush",
                        "--command",
                        "stty cols 1000; " + commands,
                        "/dev/null"))
                .redirectErrorStream(true)
                .start();
        StringBuilder screen = new StringBuilder();
        try (Reader output = terminal.inputReader(StandardCharsets.UTF_8);
                Writer keys = terminal.outputWriter(StandardCharsets.UTF_8)) {
            for (int shown = output.read(); shown >= 0; shown = output.read()) {
                screen.append((char) shown);
                for (Map.Entry<String, String> answer : ANSWERS.entrySet()) {
                    int asked = screen.length() - answer.getKey().length();
                    if (asked >= 0 && screen.indexOf(answer.getKey(), asked) == asked) {
                        String typed = answer.getKey().equals(NAME_OF_THE_MIRROR)
                                ? ONE_WAY.matcher(screen)
                                        .results()
                                        .reduce((one, last) -> last)
                                        .orElseThrow()
                                        .group(1)
                                : answer.getValue();
                        keys.write(typed + "\n");
                        keys.flush();
                    }
                }
            }
        }
        return new Tool(terminal.waitFor(), screen.toString());
    }

    private List<String> inside(String... command) {
        List<String> all = new ArrayList<>(List.of(
                "nsenter",
                "--target",
                Long.toString(init),
                "--mount",
                "--uts",
                "--ipc",
                "--pid",
                "--cgroup",
                "--root"));
        all.addAll(List.of("--wd=" + path("/root"), "env", "--ignore-environment", "HOME=/root", "LC_ALL=C.UTF-8"));
        all.addAll(List.of("TERM=dumb", "PATH=/opt/kafka/bin:/usr/sbin:/usr/bin:/sbin:/bin"));
        all.addAll(List.of(command));
        return all;
    }

    /** Ends all of the host's processes immediately. */
    @Override
    public void close() throws IOException {
        system.kill();
        try {
            Tool.output(SCRIPT, folder.toString(), "remove");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + folder + " was removed", e);
        }
    }
}
