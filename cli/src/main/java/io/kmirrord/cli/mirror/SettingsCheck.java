// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.model.settings.AclRule;
import io.kmirrord.model.settings.MarkSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.settings.SettingProblem;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.TopicConfigValues;
import io.kmirrord.statetopic.AclScope;
import io.kmirrord.statetopic.BadPatternException;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks the settings of a mirror, with the patterns in them. Pure. */
public final class SettingsCheck {
    private SettingsCheck() {}

    /** Returns the problems; empty if all settings are valid. */
    public static List<SettingProblem> problems(Map<String, String> config) {
        return problems(config, Map.of());
    }

    /** As {@link #problems(Map)}; a topic config that is already stored does not block a change of other settings. */
    static List<SettingProblem> problems(Map<String, String> config, Map<String, String> stored) {
        Map<String, String> changed = new TreeMap<>(config);
        changed.entrySet().removeAll(stored.entrySet());
        List<SettingProblem> problems = new ArrayList<>(ofSettings(config));
        problems.addAll(TopicConfigValues.problems(changed));
        return problems;
    }

    private static List<SettingProblem> ofSettings(Map<String, String> config) {
        try {
            var settings = MirrorSettings.parse(config);
            var problems = new ArrayList<SettingProblem>();
            groups("groups.include", settings.groups().includes(), problems);
            groups("groups.exclude", settings.groups().excludes(), problems);
            acls("acls.include", settings.acls().includes(), problems);
            acls("acls.exclude", settings.acls().excludes(), problems);
            topics(MarkSettings.TOPICS, settings.marks().topics(), problems);
            topics(OrderSetting.KEY, settings.order().entries(), problems);
            return problems;
        } catch (SettingsException e) {
            return e.details();
        }
    }

    private static void groups(String key, List<String> patterns, List<SettingProblem> problems) {
        check(
                key,
                () -> TopicPatterns.parse(patterns),
                "group ids and RE2 patterns of whole ids, comma-separated",
                problems);
    }

    private static void acls(String key, List<AclRule> rules, List<SettingProblem> problems) {
        check(key, () -> AclScope.check(rules), "names, principals, and RE2 patterns of whole ones", problems);
    }

    private static void topics(String key, List<String> patterns, List<SettingProblem> problems) {
        check(
                key,
                () -> TopicPatterns.parse(patterns),
                "topic names and RE2 patterns of whole names, comma-separated",
                problems);
    }

    private static void check(String key, Runnable parse, String accepted, List<SettingProblem> problems) {
        try {
            parse.run();
        } catch (BadPatternException e) {
            problems.add(new SettingProblem(
                    key, key + ": pattern '" + e.pattern() + "': " + e.why() + "; accepted: " + accepted));
        }
    }
}
