// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The samples of one benchmark. */
record Samples(List<Sample> all) {

    Samples rows(Predicate<String> wanted) {
        return new Samples(
                all.stream().filter(sample -> wanted.test(sample.row())).toList());
    }

    Samples map(UnaryOperator<Sample> change) {
        return new Samples(all.stream().map(change).toList());
    }

    /** Returns the samples with rows and quantities exchanged, for ratios between rows. */
    Samples transposed() {
        return map(sample -> sample.named(/* newRow= */ sample.quantity(), /* newQuantity= */ sample.row()));
    }

    /** Returns the samples with a row for each first part of a {@link Speed#quantity}. */
    Samples quantityPrefixesAsRows() {
        return map(sample -> {
            String[] parts = sample.quantity().split(Speed.SEPARATOR, 2);
            return sample.named(sample.row() + Speed.SEPARATOR + parts[0], parts[parts.length - 1]);
        });
    }

    /** Starts a table that has a line for the cold and one for the warm rounds of each row; {@code corner} heads their names. */
    Summary table(String corner) {
        return new Summary(corner);
    }

    double[] values(String row, boolean warm, String quantity) {
        return matching(row, warm, quantity).stream().mapToDouble(Sample::value).toArray();
    }

    /** Returns the ratio for each round that has both quantities. */
    double[] ratios(String row, boolean warm, String numerator, String denominator) {
        List<Sample> divisors = matching(row, warm, denominator);
        return matching(row, warm, numerator).stream()
                .flatMapToDouble(dividend -> divisors.stream()
                        .filter(divisor -> divisor.round() == dividend.round())
                        .mapToDouble(divisor -> dividend.value() / divisor.value()))
                .toArray();
    }

    private List<Sample> matching(String row, boolean warm, String quantity) {
        return all.stream()
                .filter(sample -> sample.row().equals(row)
                        && sample.warm() == warm
                        && sample.quantity().equals(quantity))
                .toList();
    }

    /** Returns the median, the range and the count; an empty text for no values. */
    static String spread(double[] values, int decimals) {
        if (values.length == 0) {
            return "";
        }
        double[] sorted = DoubleStream.of(values).sorted().toArray();
        String number = "%." + decimals + "f";
        String median = String.format(Locale.ROOT, number, Results.median(DoubleStream.of(sorted)));
        String range = sorted.length == 1
                ? ""
                : String.format(Locale.ROOT, number + "–" + number + ", ", sorted[0], sorted[sorted.length - 1]);
        return median + " (" + range + "n=" + sorted.length + ")";
    }

    /** A Markdown table under construction; each call adds a column. Not thread-safe. */
    final class Summary {
        private final Table table;
        private final List<Line> lines;

        private Summary(String corner) {
            table = new Table(corner);
            lines = all.stream()
                    .map(Sample::row)
                    .distinct()
                    .flatMap(row -> Stream.of(new Line(row, false), new Line(row, true)))
                    .filter(line -> all.stream().anyMatch(line::has))
                    .toList();
        }

        Summary value(String quantity, int decimals) {
            return value(quantity, quantity, decimals);
        }

        Summary value(String head, String quantity, int decimals) {
            return column(head, line -> spread(values(line.row(), line.warm(), quantity), decimals));
        }

        Summary ratio(String head, String numerator, String denominator) {
            return column(head, line -> spread(ratios(line.row(), line.warm(), numerator, denominator), 2));
        }

        /** Adds the target of each row, such as "≤ 1.2". */
        Summary target(Function<String, String> ofRow) {
            return column("target", line -> ofRow.apply(line.row()));
        }

        private Summary column(String head, Function<Line, String> cell) {
            lines.forEach(line -> table.put(line.row() + (line.warm() ? ", warm" : ", cold"), head, cell.apply(line)));
            return this;
        }

        @Override
        public String toString() {
            return table.toString();
        }
    }

    private record Line(String row, boolean warm) {
        boolean has(Sample sample) {
            return sample.row().equals(row) && sample.warm() == warm;
        }
    }
}
