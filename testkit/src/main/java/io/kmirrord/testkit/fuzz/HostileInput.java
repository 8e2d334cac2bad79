// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.fuzz;

import com.sun.management.ThreadMXBean;
import io.kmirrord.model.settings.Printable;
import java.lang.management.ManagementFactory;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Feeds damaged input to a reader of external data and prints the outcome. Every build tries the same inputs; {@code -Dfuzz.seed=} and
 * {@code -Dfuzz.rounds=} try others. Confined to one thread.
 *
 * @param reader the name of the reader in the printed line
 * @param rounds the number of inputs, unless {@code fuzz.rounds} overrides it
 * @param mostBytes memory that the reader may allocate for one input on the thread that calls it
 */
public record HostileInput(String reader, int rounds, long mostBytes) {
    /** The seed of every test that damages input. */
    public static final long SEED = Long.getLong("fuzz.seed", 1);

    /** The first inputs load classes. */
    private static final int UNMEASURED = 10;

    private static final int MOST_SHOWN = 2_000;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Reads an input. Any exception that it throws is a test failure. */
    @FunctionalInterface
    public interface Reader<I> {
        /** Returns true if the input was accepted, and false if it was rejected with a clear error. */
        boolean accepts(I input) throws Exception;
    }

    /** Returns the bytes allocated so far by the threads whose names start with the given prefix. */
    public static long allocatedBy(String threads) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(threads))
                .mapToLong(thread -> THREADS.getThreadAllocatedBytes(thread.threadId()))
                .sum();
    }

    /** Returns how many inputs a test tries: {@code fuzz.rounds}, or else the given number. */
    public static int rounds(int otherwise) {
        return Integer.getInteger("fuzz.rounds", otherwise);
    }

    /** Prints the counts of a test, in the format that all tests share. */
    public static void print(String reader, int accepted, int refused) {
        System.out.printf(
                "Hostile input, %s: seed %d, %d inputs, %d accepted, %d refused%n",
                reader, SEED, accepted + refused, accepted, refused);
    }

    /**
     * Generates inputs and passes them to the reader.
     *
     * @return how many were accepted
     * @throws AssertionError with the input and its cause, when the reader throws or takes too much memory
     */
    public <I> int feed(Function<RandomGenerator, I> inputs, Reader<I> target) {
        RandomGenerator random = new SplittableRandom(SEED);
        int all = rounds(rounds);
        int accepted = 0;
        for (int round = 0; round < all; round++) {
            I input = inputs.apply(random);
            long before = THREADS.getCurrentThreadAllocatedBytes();
            try {
                accepted += target.accepts(input) ? 1 : 0;
            } catch (Exception | StackOverflowError | OutOfMemoryError | AssertionError e) {
                throw new AssertionError(place(round, input), e);
            }
            long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
            if (allocated > mostBytes && round >= UNMEASURED) {
                throw new AssertionError(place(round, input) + ": it took " + allocated + " bytes of memory");
            }
        }
        print(reader, accepted, all - accepted);
        return accepted;
    }

    private String place(int round, Object input) {
        String text = input instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(input);
        String shown = text.length() > MOST_SHOWN ? text.substring(0, MOST_SHOWN) + "..." : text;
        return reader + ", seed " + SEED + ", input " + round + ": " + Printable.lines(shown);
    }
}
