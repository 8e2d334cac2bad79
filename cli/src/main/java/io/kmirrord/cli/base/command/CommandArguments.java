// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.model.settings.MirrorSetting;
import io.kmirrord.model.settings.Setting;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * The options of a request on a parsed command line.
 *
 * @param file has the settings that {@code --set} overrides
 */
public record CommandArguments(ClusterVerb verb, Optional<String> namedMirror, Optional<Path> file)
        implements Arguments {
    /** The values of other lists can contain commas, as a principal does. */
    private static final Set<Field> COMMA_SEPARATED = EnumSet.of(
            Field.TOPICS,
            Field.EXCLUDE,
            Field.ADD_TOPICS,
            Field.REMOVE_TOPICS,
            Field.ADD_EXCLUDE,
            Field.REMOVE_EXCLUDE,
            Field.ACCEPT);

    /** Returns the parser of a command that has these options besides its annotated ones. */
    public static CommandLine parser(ClusterVerb verb, List<Parameter> parameters) {
        CommandLine line = new CommandLine(verb);
        CommandSpec command = line.getCommandSpec();
        // Manual pages list the options in this order.
        List<OptionSpec> last = command.options().stream()
                .filter(one -> one.usageHelp() || one.versionHelp())
                .toList();
        last.forEach(command::remove);
        parameters.forEach(one -> command.addOption(option(one)));
        last.forEach(command::addOption);
        return line;
    }

    /** Returns the parser's definition of an option. */
    public static OptionSpec option(Parameter parameter) {
        Field field = parameter.field();
        OptionSpec.Builder option =
                OptionSpec.builder(field.flag).description(parameter.help()).hidden(!parameter.listed());
        switch (field.kind) {
            case FLAG -> option.type(boolean.class).initialValue(false);
            // The parser of an offset gap names the accepted range, also for a value that is not a number.
            case NUMBER -> option.type(field == Field.OFFSET_GAP ? String.class : long.class);
            case TEXT -> option.type(String.class);
            case LIST, MAP -> option.type(List.class).auxiliaryTypes(String.class);
        }
        if (field.kind != Field.Kind.FLAG) {
            option.paramLabel(parameter.label());
        }
        if (COMMA_SEPARATED.contains(field)) {
            option.splitRegex(",");
        }
        if (field == Field.SET || field == Field.UNSET) {
            option.completionCandidates(
                    MirrorSetting.TABLE.rows().stream().map(Setting::key).toList());
        }
        return option.build();
    }

    private Optional<Object> value(Field field) {
        return Optional.ofNullable(verb.spec.optionsMap().get(field.flag)).map(OptionSpec::getValue);
    }

    @Override
    public long nowMs() {
        return verb.context().clock().millis();
    }

    @Override
    public Set<String> reserved() {
        return verb.options().reserved();
    }

    @Override
    public boolean has(Field field) {
        return value(field)
                .filter(value -> !value.equals(false) && !value.equals(List.of()))
                .isPresent();
    }

    @Override
    public Optional<String> text(Field field) {
        return value(field).map(Object::toString);
    }

    @Override
    public List<String> list(Field field) {
        return value(field).stream()
                .flatMap(values -> ((List<?>) values).stream())
                .map(String.class::cast)
                .toList();
    }

    @Override
    public Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        file.ifPresent(path -> settings.putAll(PropertyFiles.read(path)));
        settings.putAll(PropertyFiles.assignments(list(Field.SET)));
        return settings;
    }

    @Override
    public String name(Field field) {
        return field.flag;
    }

    @Override
    public RuntimeException invalid(Field field, String problem) {
        return new ParameterException(verb.spec.commandLine(), field.flag + " " + problem);
    }
}
