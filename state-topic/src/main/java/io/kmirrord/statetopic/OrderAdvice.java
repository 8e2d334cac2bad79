// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import com.google.re2j.Pattern;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.StateView;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives a {@link TopicOrder} from the names of a mirror's topics, and warns the operator when a declared one has no effect. Pure.
 *
 * @param topics all of the mirror, by their names on the destination
 */
public record OrderAdvice(String mirror, MirrorSettings settings, Collection<String> topics) {

    /** Schema Registry and Karapace, Apicurio, and the names that Debezium's guides give the schema history. */
    private static final Pattern SCHEMAS =
            Pattern.compile("(?i)_schemas.*|kafkasql-journal|.*(schema[-_.]?(history|changes)|dbhistory).*");

    private static final Pattern OFFSETS = Pattern.compile("(?i).*(connect|debezium).*[-_.]offsets?([-_.].*)?");

    /** Reads a view, on its thread; empty if the mirror does not exist or its settings are invalid. */
    public static Optional<OrderAdvice> of(StateView view, String mirror) {
        return view.mirror(mirror)
                .flatMap(definition -> MirrorSettings.usable(definition.config()))
                .map(settings -> new OrderAdvice(
                        mirror, settings, List.copyOf(view.topics(mirror).keySet())));
    }

    /** Returns what to correct in a declared order, on one line; empty if nothing is known to be wrong. */
    public Optional<String> setting() {
        if (settings.order().equals(OrderSetting.NONE)) {
            return Optional.empty();
        }
        if (settings.consistentOff()) {
            return Optional.of(OrderSetting.KEY + " has no effect; run `mirrorctl config " + mirror + " --unset "
                    + MirrorSettings.CONSISTENT + "`");
        }
        String remedy = "; correct it with `mirrorctl config " + mirror + "`";
        try {
            List<String> unmatched = new TopicOrder(settings.order()).unmatchedBy(topics);
            return unmatched.isEmpty()
                    ? Optional.empty()
                    : Optional.of("no topic of the mirror matches " + String.join(", ", unmatched) + " in "
                            + OrderSetting.KEY + ", which takes the destination's names" + remedy);
        } catch (BadPatternException e) {
            return Optional.of(OrderSetting.KEY + " has the invalid pattern '" + e.pattern() + "'" + remedy);
        }
    }

    /** Returns the topics whose names suggest schemas or Connect's offsets, sorted. */
    public List<String> recognized() {
        return Stream.concat(named(SCHEMAS), named(OFFSETS)).distinct().sorted().toList();
    }

    /** Returns the order that the names of the topics suggest; empty if they need none. */
    public Optional<String> suggestedOrder() {
        List<String> schemas = named(SCHEMAS).toList();
        List<String> offsets =
                named(OFFSETS).filter(topic -> !schemas.contains(topic)).toList();
        if ((schemas.isEmpty() && offsets.isEmpty()) || schemas.size() + offsets.size() == topics.size()) {
            return Optional.empty();
        }
        return Optional.of(Stream.of(schemas, List.of(OrderSetting.REST), offsets)
                .filter(stage -> !stage.isEmpty())
                .map(stage -> String.join(",", stage))
                .collect(Collectors.joining(">")));
    }

    private Stream<String> named(Pattern usual) {
        TopicNames withoutPrefix = new TopicNames("", settings.topicNames().localPrefix());
        return topics.stream()
                .filter(topic -> usual.matches(withoutPrefix.source(topic).orElse(topic)))
                .sorted();
    }
}
