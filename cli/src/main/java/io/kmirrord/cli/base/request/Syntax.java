// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.request;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The options of an operation. The command's flags and help, the route's fields and the OpenAPI document are derived from them. Immutable.
 *
 * @param reader validates the values, and connects to nothing
 */
public record Syntax<R extends Request<?>>(Function<Arguments, R> reader, List<Parameter> parameters) {
    public static <R extends Request<?>> Syntax<R> of(Function<Arguments, R> reader, Parameter... parameters) {
        return new Syntax<>(reader, List.of(parameters));
    }

    /** Returns the syntax of an operation that has these options and more. */
    public <S extends Request<?>> Syntax<S> extend(Function<Arguments, S> other, Parameter... more) {
        return new Syntax<>(
                other, Stream.concat(parameters.stream(), Stream.of(more)).toList());
    }

    /** Returns the request, or throws an error that names the invalid value. */
    public R read(Arguments given) {
        return reader.apply(given);
    }
}
